//! Parses the response to the four-letter word `dump`.

use zablab_core::types::SessionId;
use zablab_tests::outcomes::sessions::Dump;

/// Returns the sessions and ephemeral znodes in `response`, or `None` if the server does not serve.
pub fn parse(response: &str) -> Option<Dump> {
    let (sessions, rest) = response.split_once("ephemeral nodes dump:")?;
    let (ephemerals, _) = rest.split_once("Connections dump:")?;
    let paths = ephemerals.split_whitespace().filter(|word| word.starts_with('/'));
    Some(Dump {
        sessions: sessions.split_whitespace().filter_map(session_id).collect(),
        ephemerals: paths.map(str::to_owned).collect(),
    })
}

fn session_id(word: &str) -> Option<SessionId> {
    let id = u64::from_str_radix(word.strip_prefix("0x")?, 16).ok()?;
    Some(SessionId(id.cast_signed()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn connections_do_not_count_as_sessions() {
        let response = "SessionTracker dump:\nGlobal Sessions(1):\n0x1f\t4000ms\n\
                        ephemeral nodes dump:\nSessions with Ephemerals (1):\n0x2:\n\t/s1\n\
                        Connections dump:\n\tip: /127.0.0.1:45574 sessionId: 0x3\n";
        let dump = Dump { sessions: [SessionId(0x1f)].into(), ephemerals: ["/s1".into()].into() };
        assert_eq!(parse(response), Some(dump));
        assert_eq!(parse("This ZooKeeper instance is not currently serving requests"), None);
    }
}
