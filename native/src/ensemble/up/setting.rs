//! The `zoo.cfg` lines that `zablab up --set` gives to every server.

use std::fmt;
use std::str::FromStr;

use zablab_core::config::ProtocolConfig;

/// The keys that differ between the servers or that `up` relies on, each with what to use instead.
/// A trailing dot stands for any server id.
const OWN_KEYS: [(&str, &str); 7] = [
    ("dataDir", "--data"),
    ("dataLogDir", "--data"),
    ("clientPort", "--client-port"),
    ("clientPortAddress", "--client-port"),
    ("tickTime", "--tick-time"),
    ("server.", "--servers and --observers"),
    ("dynamicConfigFile", "--servers and --observers"),
];

/// One line of a `zoo.cfg`, whose key is known.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Setting {
    key: String,
    value: String,
}

impl Setting {
    /// Returns whether `line` sets the same key.
    pub fn replaces(&self, line: &str) -> bool {
        line.split_once('=').is_some_and(|(key, _)| key == self.key)
    }
}

impl FromStr for Setting {
    type Err = String;

    fn from_str(line: &str) -> Result<Setting, String> {
        if line.contains(['\n', '\r']) {
            return Err("expected KEY=VALUE on one line".into());
        }
        let (key, value) = line.split_once('=').ok_or("expected KEY=VALUE")?;
        let key = key.trim();

        let is_key = |own: &str| key == own || (own.ends_with('.') && key.starts_with(own));
        if let Some((_, option)) = OWN_KEYS.iter().find(|(own, _)| is_key(own)) {
            return Err(format!("up sets {key} itself; use {option}"));
        }

        // A membership line is valid only together with the others.
        if let Ok(parsed) = ProtocolConfig::parse(line, &[])
            && let Some(unknown) = parsed.keys.iter().find(|it| !it.is_known)
        {
            let hint = unknown.similar.map(|similar| format!("; did you mean {similar}?"));
            return Err(format!("{key} is not a key of zoo.cfg{}", hint.unwrap_or_default()));
        }
        Ok(Setting { key: key.to_owned(), value: value.to_owned() })
    }
}

impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}={}", self.key, self.value)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rejected_setting_names_the_cause() {
        for (line, why) in [
            ("syncLimit", "expected KEY=VALUE"),
            ("syncLimit=2\ndataDir=/", "on one line"),
            ("synclimit=2", "did you mean syncLimit?"),
            ("server.4=a:1:2", "use --servers"),
            (" tickTime =100", "use --tick-time"),
        ] {
            let error = line.parse::<Setting>().expect_err(line);
            assert!(error.contains(why), "{error}");
        }
    }
}
