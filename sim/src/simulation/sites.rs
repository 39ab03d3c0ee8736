//! Sites (data centers) and the latencies between them.
//!
//! Latencies belong to the initial configuration. They are not faults, so healing keeps them.

use zablab_core::sorted::SortedMap;

/// The default latency inside a site in µs, unless the run's message delay is shorter.
const LOCAL_LATENCY_US: u64 = 1000;

/// The sites of a run. [`crate::simulation::sim_config::InitialServer::site`] assigns servers to
/// them.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Sites {
    names: Vec<String>,
    /// The configured one-way latencies in µs, with an entry for each direction.
    latencies: SortedMap<(String, String), u64>,
}

impl Sites {
    /// Returns the site names in order of declaration.
    pub(crate) fn names(&self) -> &[String] {
        &self.names
    }

    /// Returns true if there is a site with this name.
    pub(crate) fn contains(&self, name: &str) -> bool {
        self.names.iter().any(|known| known == name)
    }

    /// Declares a site, unless it exists.
    pub(crate) fn add(&mut self, name: &str) {
        if !self.contains(name) {
            self.names.push(name.to_owned());
        }
    }

    /// Sets the one-way latency between two sites, or inside a site if both names are equal.
    pub(crate) fn set_latency(&mut self, a: &str, b: &str, latency_us: u64) {
        self.latencies.insert((a.to_owned(), b.to_owned()), latency_us);
        self.latencies.insert((b.to_owned(), a.to_owned()), latency_us);
    }

    /// Returns the configured latency between two sites in µs, if there is one.
    pub(crate) fn latency_us(&self, a: &str, b: &str) -> Option<u64> {
        self.latencies.get(&(a.to_owned(), b.to_owned())).copied()
    }

    /// Returns the latency between two sites in a run whose message delay is `delay_us`.
    pub(crate) fn effective_latency_us(&self, a: &str, b: &str, delay_us: u64) -> u64 {
        let default = if a == b { delay_us.min(LOCAL_LATENCY_US) } else { delay_us };
        self.latency_us(a, b).unwrap_or(default)
    }

    /// Returns the highest configured latency in µs, or 0 if none is configured.
    pub(crate) fn highest_latency_us(&self) -> u64 {
        self.latencies.values().copied().max().unwrap_or(0)
    }
}
