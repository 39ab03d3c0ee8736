//! Translates a change of the blocked links to the simulator's faults.

use zablab_core::types::ServerId;

use crate::simulation::fault::Fault;
use crate::simulation::ids::Host;
use crate::simulation::link::Net;

/// Returns the faults after which exactly the links in `blocked` are blocked between servers.
pub(super) fn faults_for(net: &Net, blocked: &[(ServerId, ServerId)]) -> Vec<Fault> {
    let mut old: Vec<(Host, Host)> = net.blocked_links().collect();
    let count = old.len();
    old.retain(|link| matches!(link, (Host::Server(_), Host::Server(_))));
    if blocked.is_empty() && count > 0 && old.len() == count {
        return vec![Fault::HealAll];
    }

    let mut new = Vec::new();
    for (from, to) in blocked {
        let link = (Host::Server(*from), Host::Server(*to));
        if from != to && !new.contains(&link) {
            new.push(link);
        }
    }

    let heal =
        |a, b, both| if both { Fault::Heal { a, b } } else { Fault::HealOneWay { from: a, to: b } };
    let block = |a, b, both| {
        if both { Fault::Partition { a, b } } else { Fault::PartitionOneWay { from: a, to: b } }
    };
    let mut faults = faults_for_difference(&old, &new, heal);
    faults.extend(faults_for_difference(&new, &old, block));
    faults
}

/// Returns a fault for each link of `links` that is not in `except`, or one for both directions.
fn faults_for_difference(
    links: &[(Host, Host)],
    except: &[(Host, Host)],
    fault: fn(Host, Host, bool) -> Fault,
) -> Vec<Fault> {
    let changed: Vec<_> = links.iter().filter(|link| !except.contains(link)).copied().collect();
    let Some(&(first, _)) = changed.first() else { return Vec::new() };

    // The lab narrates a partition once only if all its faults name the same side first.
    let rank = |host: Host| (changed.contains(&(first, host)), host);
    let mut faults = Vec::new();
    for &(from, to) in &changed {
        let is_mutual = changed.contains(&(to, from));
        if !is_mutual || rank(from) < rank(to) {
            faults.push(fault(from, to, is_mutual));
        }
    }
    faults
}

#[cfg(test)]
mod tests {
    use zablab_core::types::MonoTime;

    use super::*;
    use crate::simulation::sim_config::Timing;

    #[test]
    fn faults_produce_the_recorded_links() {
        let server = |sid| Host::Server(ServerId(sid));
        let mut net = Net::new(&Timing::default(), 0);
        let mut change_to = |links: &[(i64, i64)]| {
            let blocked: Vec<_> = links.iter().map(|(a, b)| (ServerId(*a), ServerId(*b))).collect();
            let faults = faults_for(&net, &blocked);
            for fault in faults.iter() {
                net.apply_fault(MonoTime(0), *fault);
            }
            let expected = links.iter().map(|(from, to)| (server(*from), server(*to)));
            assert!(net.blocked_links().eq(expected), "{links:?}");
            faults
        };
        let sides = [1, 3].map(|a| Fault::Partition { a: server(a), b: server(2) });
        assert_eq!(change_to(&[(1, 2), (2, 1), (2, 3), (3, 2)]), sides);
        assert_eq!(change_to(&[(1, 2), (1, 3)]).len(), 3);
        assert_eq!(change_to(&[]), [Fault::HealAll]);
        assert_eq!(change_to(&[]), []);
    }
}
