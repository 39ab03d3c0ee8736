//! Applies the `given site` and `given latency` lines of a script.

use super::{InitialStateError, resolve_existing_servers};
use crate::script::syntax::ast::{Command, Given, Predicate, ServerSelector, SiteName};
use crate::simulation::sim_config::SimConfig;

/// Declares a site and assigns servers to it.
pub(super) fn add_site(
    config: &mut SimConfig,
    SiteName(name): &SiteName,
    at: &ServerSelector,
) -> Result<(), InitialStateError> {
    let servers = resolve_existing_servers(at, config)?;
    if servers.is_empty() {
        return Err(InitialStateError::EmptySite { name: name.clone() });
    }
    for (sid, server) in config.servers.iter_mut().filter(|(sid, _)| servers.contains(sid)) {
        let site = server.site.get_or_insert_with(|| name.clone());
        if site != name {
            return Err(InitialStateError::SecondSite { server: *sid, name: site.clone() });
        }
    }
    config.sites.add(name);
    Ok(())
}

/// Checks the site names in a `given latency` line or a predicate. A quantifier over a misspelled
/// site would otherwise hold trivially. Actions are checked when they run.
pub(super) fn check_site_names(
    config: &SimConfig,
    command: &Command,
) -> Result<(), InitialStateError> {
    match command {
        Command::Given(Given::Latency(a, b, _)) => check(config, a).and(check(config, b)),
        Command::RunUntil { predicate, .. }
        | Command::Expect(predicate)
        | Command::Fail { predicate, .. }
        | Command::Advise { predicate, .. }
        | Command::Goal { predicate, .. } => check_predicate(config, predicate),
        Command::Predict(prediction) => check_predicate(config, &prediction.after),
        _ => Ok(()),
    }
}

fn check_predicate(config: &SimConfig, predicate: &Predicate) -> Result<(), InitialStateError> {
    match predicate {
        Predicate::Or(parts) | Predicate::And(parts) => {
            parts.iter().try_for_each(|part| check_predicate(config, part))
        }
        Predicate::Each { set: ServerSelector::Site(name), body, .. } => {
            check(config, name).and(check_predicate(config, body))
        }
        Predicate::Not(body) | Predicate::Each { body, .. } => check_predicate(config, body),
        Predicate::Truth(_) | Predicate::Compare(..) => Ok(()),
    }
}

fn check(config: &SimConfig, SiteName(name): &SiteName) -> Result<(), InitialStateError> {
    if config.sites.contains(name) {
        Ok(())
    } else {
        Err(InitialStateError::NoSite { name: name.clone() })
    }
}
