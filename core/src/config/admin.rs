//! The keys of the two ports that speak HTTP: the AdminServer's and that of the metrics.
//!
//! Clients need neither, so none of these keys stops a server. A port that cannot be what was asked
//! for stays closed, with a warning; it is never opened with less protection.
//! Source: Java's `AdminServerFactory`, `JettyAdminServer` and `PrometheusMetricsProvider`.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::net::IpAddr;

use super::ensemble::ANY_ADDRESS;
use super::keys::Keys;
use super::tls::Side;
use super::{ClientAuth, ConfigError, HostPort, Membership, Store, Tls, TlsContext};

const ADMIN_PORT: u16 = 8080;
const METRICS_PORT: u16 = 7000;
/// As in Java.
///
/// Operators see (monitoring, ms): A connection to the AdminServer without an answer
/// (`admin.idleTimeout`). It is closed.
const IDLE_TIMEOUT_MS: u64 = 30_000;
/// As Java's guide has it.
///
/// Operators see (monitoring, ms): The pause between two snapshots over HTTP
/// (`admin.rateLimiterIntervalInMS`). An earlier request is answered with 429.
const SNAPSHOT_PAUSE_MS: u64 = 300_000;
/// The longest of these times: Java's greatest `int`.
const MS_MAX: u32 = i32::MAX.unsigned_abs();
/// Whoever sets one of these counts on an AdminServer.
const WANT_ADMIN_SERVER: [&str; 5] = [
    "admin.serverPort",
    "admin.serverAddress",
    "admin.commandURL",
    "admin.forceHttps",
    "admin.portUnification",
];
const PROMETHEUS: &str = "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
/// The package of Java's providers that have no port.
const PORTLESS: &str = "org.apache.zookeeper.metrics.impl.";

/// What is served over HTTP.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Monitoring {
    /// The AdminServer, if there is one.
    pub admin_server: Option<AdminServer>,
    /// Where Prometheus finds the metrics, if anywhere.
    pub metrics: Option<HostPort>,
}

/// What `admin.*` says.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AdminServer {
    /// Where it listens; port 0 is any free one.
    pub addr: HostPort,
    /// The path before the name of a command, without a slash at its end.
    pub command_url: String,
    /// How long a connection may go without an answer.
    pub idle_timeout_ms: u64,
    /// How it speaks TLS, if it does.
    pub https: Option<Https>,
    /// Whether `snapshot` is served.
    pub gives_snapshots: bool,
    /// The least time between two snapshots.
    pub snapshot_pause_ms: u64,
}

/// TLS on the AdminServer's port.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Https {
    /// Whether plain HTTP is turned away.
    pub is_forced: bool,
    /// With the stores of `ssl.quorum.*`, as in Java.
    pub context: TlsContext,
    /// `ssl.trustStore`, which must also trust a certificate for it to be an `x509` identity.
    pub x509_trust_store: Option<Store>,
}

impl Keys {
    /// Both ports. It must come before `ssl.quorum.*` is taken.
    pub(super) fn monitoring(
        &mut self,
        membership: &Membership,
        tls: Option<&Tls>,
        x509_trust_store: Option<Store>,
    ) -> Monitoring {
        let (clients, own_ports) = (&membership.client_addr, &own_ports(membership, tls));
        // A server that is kept to its machine stays so.
        let is_local = clients.host == "localhost"
            || clients.host.parse::<IpAddr>().is_ok_and(|address| address.is_loopback());
        let host = if is_local { &clients.host } else { ANY_ADDRESS };
        let (admin_server, metrics) =
            (self.admin_server(host, x509_trust_store), self.metrics(host));
        Monitoring {
            admin_server: self.or_closed("AdminServer", admin_server, |it| &it.addr, own_ports),
            metrics: self.or_closed("metrics", metrics, |addr| addr, own_ports),
        }
    }

    fn or_closed<T>(
        &mut self,
        what: &str,
        read: Result<Option<T>, ConfigError>,
        addr: fn(&T) -> &HostPort,
        own_ports: &[u16],
    ) -> Option<T> {
        let why = match read.transpose()? {
            Ok(port) if !own_ports.contains(&addr(&port).port) => return Some(port),
            Ok(port) => format!("{} is another port of this server", addr(&port).port),
            Err(error) => error.to_string(),
        };
        self.warn(format!("the port of the {what} stays closed: {why}"));
        None
    }

    fn admin_server(
        &mut self,
        host: &str,
        x509_trust_store: Option<Store>,
    ) -> Result<Option<AdminServer>, ConfigError> {
        let is_wanted = WANT_ADMIN_SERVER.iter().any(|key| self.properties.contains_key(*key));
        let switch = self.take("admin.enableServer");
        if let Some(given) = switch.as_ref().filter(|it| it.is("false") && it.value != "false") {
            self.warn_of(given, "is false here; ZooKeeper needs \"false\" in lower case");
        }
        if !switch.map_or(is_wanted, |given| !given.is("false")) {
            return Ok(None);
        }
        let url = self.take("admin.commandURL").map_or("commands".into(), |given| given.value);
        let parts = url.split('/').filter(|part| !part.is_empty());
        let idle_timeout_ms = match self.integer("admin.idleTimeout", 0..=MS_MAX.into())? {
            Some(0) => MS_MAX.into(),
            given => given.map_or(IDLE_TIMEOUT_MS, i64::unsigned_abs),
        };
        let pause = self.integer("admin.rateLimiterIntervalInMS", 0..=MS_MAX.into())?;
        Ok(Some(AdminServer {
            addr: HostPort {
                host: self.http_host("admin.serverAddress", host)?,
                port: self.http_port("admin.serverPort", ADMIN_PORT)?,
            },
            command_url: parts.flat_map(|part| ["/", part]).collect(),
            idle_timeout_ms,
            gives_snapshots: self.boolean("admin.snapshot.enabled", false)?,
            snapshot_pause_ms: pause.map_or(SNAPSHOT_PAUSE_MS, i64::unsigned_abs),
            https: self.https(x509_trust_store)?,
        }))
    }

    fn https(&mut self, x509_trust_store: Option<Store>) -> Result<Option<Https>, ConfigError> {
        let needs_certificate = self.boolean("admin.needClientAuth", false)?;
        // Plain HTTP would be a way around the certificate.
        let is_forced = self.boolean("admin.forceHttps", false)? || needs_certificate;
        if !self.boolean("admin.portUnification", false)? && !is_forced {
            return Ok(None);
        }
        // From a copy: TLS between servers needs the same keys.
        let mut context = self.clone().tls_context(Side::Quorum)?;
        context.client_auth = if needs_certificate { ClientAuth::Need } else { ClientAuth::None };
        context.checks_clients = false;
        Ok(Some(Https { is_forced, context, x509_trust_store }))
    }

    fn metrics(&mut self, host: &str) -> Result<Option<HostPort>, ConfigError> {
        let class = self.take("metricsProvider.className");
        let Some(class) = class.filter(|class| !class.value.starts_with(PORTLESS)) else {
            return Ok(None);
        };
        if class.value != PROMETHEUS {
            return Err(class.bad(PROMETHEUS));
        }
        let asks_for_tls = |key: &String| {
            key == "metricsProvider.httpsPort" || key.starts_with("metricsProvider.ssl.")
        };
        if self.properties.keys().any(asks_for_tls) {
            return Err(class.unsupported("metrics are not served with TLS"));
        }
        Ok(Some(HostPort {
            host: self.http_host("metricsProvider.httpHost", host)?,
            port: self.http_port("metricsProvider.httpPort", METRICS_PORT)?,
        }))
    }

    fn http_host(&mut self, key: &str, usual: &str) -> Result<String, ConfigError> {
        self.take(key).map_or(Ok(usual.into()), |given| given.host())
    }

    fn http_port(&mut self, key: &str, usual: u16) -> Result<u16, ConfigError> {
        let given = self.integer(key, 0..=u16::MAX.into())?;
        Ok(given.and_then(|port| port.try_into().ok()).unwrap_or(usual))
    }
}

/// The ports that the server needs, and may open only later.
fn own_ports(membership: &Membership, tls: Option<&Tls>) -> Vec<u16> {
    let own = membership.own.iter().flat_map(|own| own.quorum_addrs().chain(own.election_addrs()));
    let secure = tls.and_then(|tls| tls.addr.as_ref());
    own.chain(secure).chain([&membership.client_addr]).map(|addr| addr.port).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::ServerConfig;

    fn parse(more: &str) -> ServerConfig {
        let text = format!("dataDir=/d\nclientPort=2181\n{more}");
        ServerConfig::parse(&text, None).expect("none of these keys stops a server")
    }

    #[test]
    fn a_port_is_opened_only_if_it_is_asked_for() {
        assert_eq!(parse("").monitoring, Monitoring::default());
        for (lines, expected) in [
            ("admin.enableServer=yes", Some("0.0.0.0:8080/commands")),
            ("admin.enableServer=false\nadmin.serverPort=1", None),
            ("admin.serverPort=9\nclientPortAddress=127.0.0.2", Some("127.0.0.2:9/commands")),
            ("admin.serverAddress=[::1]\nadmin.commandURL=/a/b/", Some("[::1]:8080/a/b")),
        ] {
            let admin = parse(lines).monitoring.admin_server;
            let url = admin.map(|admin| format!("{}{}", admin.addr, admin.command_url));
            assert_eq!(url.as_deref(), expected, "{lines}");
        }
        let metrics = parse(&format!("metricsProvider.className={PROMETHEUS}")).monitoring.metrics;
        assert_eq!(metrics.expect("it is asked for").to_string(), "0.0.0.0:7000");
    }

    #[test]
    fn what_cannot_be_served_keeps_its_port_closed() {
        let metrics = |line| format!("metricsProvider.className={PROMETHEUS}\n{line}");
        for (lines, cause) in [
            ("admin.forceHttps=true", "ssl.quorum.keyStore.location"),
            ("admin.forceHttps=yes", "true or false"),
            ("admin.serverPort=1\nadmin.needClientAuth=1", "true or false"),
            ("admin.serverPort=2181", "another port"),
            ("metricsProvider.className=com.example.Own", "com.example.Own"),
            (&metrics("metricsProvider.httpPort=x"), "number"),
            (&metrics("metricsProvider.ssl.keyStore.password=secret"), "TLS"),
        ] {
            let ServerConfig { monitoring, warnings, .. } = parse(lines);
            assert_eq!(monitoring, Monitoring::default(), "{lines}");
            let tells = |text: &String| text.contains("stays closed") && text.contains(cause);
            assert!(warnings.iter().any(tells), "{warnings:?}");
        }
    }
}
