//! The closed list of actions, and their text form.
//!
//! An action that simulator scripts also have is written as in those scripts. Actions name servers
//! by id or role, never by pid, path or address.

use std::fmt;
use std::iter::Peekable;
use std::vec;

use super::client_faults::ClientFault;

/// Runtime limit (live mode, bytes): Length of an action for `zablab fault`. The action is
/// rejected.
const ACTION_BYTES_MAX: usize = 4096;
const PUNCTUATION: [&str; 3] = ["->", "..", ","];
const KEYWORDS: &str = "crash, start, pause, resume, partition, isolate, heal, wait, lose-request, \
                        lose-reply, delay-request, delay-reply, delay-event, lag, outage, \
                        disconnect, expire, clear, mark or sessions";

/// An action on the ensemble.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Action {
    /// Changes the state of server processes.
    Process(ProcessAction, Servers),
    /// Blocks links.
    Partition(Links),
    /// Partitions servers from all other servers.
    Isolate(Servers),
    /// Unblocks some links, or all.
    Heal(Option<Links>),
    /// Waits until the ensemble has recovered.
    Wait,
    /// Affects clients instead of servers.
    Client(ClientFault),
}

/// An action on a server process.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ProcessAction {
    Kill,
    Start,
    Pause,
    Resume,
}

/// A set of links.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Links {
    /// Both directions between two groups of servers.
    Between(Servers, Servers),
    /// The direction from one server to another.
    OneWay(Servers, Servers),
}

/// A set of servers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Servers {
    /// Inclusive ranges of server ids.
    Ranges(Vec<(u16, u16)>),
    All,
    Voters,
    Observers,
    Leader,
    /// The follower with the lowest id.
    Follower,
    Followers,
}

const NAMED_SERVERS: [(&str, Servers); 6] = [
    ("all", Servers::All),
    ("voters", Servers::Voters),
    ("observers", Servers::Observers),
    ("leader", Servers::Leader),
    ("follower", Servers::Follower),
    ("followers", Servers::Followers),
];

impl Action {
    /// Parses an action.
    ///
    /// # Errors
    /// Returns what was expected and what was found.
    pub fn parse(text: &str) -> Result<Action, String> {
        if text.len() > ACTION_BYTES_MAX {
            return Err(format!("invalid action: it is longer than {ACTION_BYTES_MAX} bytes"));
        }
        let words: Vec<&str> = text.split_whitespace().collect();
        Action::parse_words(&words).map_err(|reason| format!("invalid action: {reason}"))
    }

    fn parse_words(words: &[&str]) -> Result<Action, String> {
        if let Some(fault) = ClientFault::parse(words) {
            return fault.map(Action::Client);
        }

        let mut tokens = Tokens::new(words);
        let action = match tokens.0.next() {
            Some("kill" | "crash") => Action::Process(ProcessAction::Kill, tokens.servers()?),
            Some("start") => Action::Process(ProcessAction::Start, tokens.servers()?),
            Some("pause") => Action::Process(ProcessAction::Pause, tokens.servers()?),
            Some("resume") => Action::Process(ProcessAction::Resume, tokens.servers()?),
            Some("partition") => Action::Partition(tokens.links()?),
            Some("isolate") => Action::Isolate(tokens.servers()?),
            Some("heal") if tokens.0.peek().is_none() => Action::Heal(None),
            Some("heal") => Action::Heal(Some(tokens.links()?)),
            Some("wait") => Action::Wait,
            // This includes every fault of scripts that only the simulator has.
            Some(other) => {
                let other = other.escape_debug();
                return Err(format!(
                    "cannot inject '{other}' into real servers; expected {KEYWORDS}"
                ));
            }
            None => return Err(expected(KEYWORDS, None)),
        };

        match tokens.0.next() {
            None => Ok(action),
            Some("at") => Err("cannot inject this fault at a request".into()),
            Some("for") => Err("cannot inject a fault with a duration into real servers".into()),
            found => Err(expected("the end of the action", found)),
        }
    }
}

struct Tokens<'a>(Peekable<vec::IntoIter<&'a str>>);

impl<'a> Tokens<'a> {
    /// Splits the words further at punctuation.
    fn new(words: &[&'a str]) -> Tokens<'a> {
        let mut tokens = Vec::new();
        for mut rest in words.iter().copied() {
            while !rest.is_empty() {
                let marks = PUNCTUATION.iter().filter_map(|it| Some((rest.find(it)?, it.len())));
                let end = match marks.min() {
                    Some((0, length)) => length,
                    Some((start, _)) => start,
                    None => rest.len(),
                };
                tokens.push(&rest[..end]);
                rest = &rest[end..];
            }
        }
        Tokens(tokens.into_iter().peekable())
    }

    fn take(&mut self, token: &str) -> bool {
        self.0.next_if(|next| *next == token).is_some()
    }

    fn links(&mut self) -> Result<Links, String> {
        let these = self.servers()?;
        match self.0.next() {
            Some("from") => Ok(Links::Between(these, self.servers()?)),
            Some("->") => match (these, self.servers()?) {
                (from, to) if from.is_single() && to.is_single() => Ok(Links::OneWay(from, to)),
                _ => Err("expected one server on each side of '->'".into()),
            },
            found => Err(expected("'from' or '->'", found)),
        }
    }

    fn servers(&mut self) -> Result<Servers, String> {
        if let Some((_, servers)) = NAMED_SERVERS.into_iter().find(|(name, _)| self.take(name)) {
            return Ok(servers);
        }
        let mut ranges = Vec::new();
        loop {
            let first = self.id()?;
            let last = if self.take("..") { self.id()? } else { first };
            if last < first {
                return Err(format!("the range {first}..{last} is empty"));
            }
            ranges.push((first, last));
            if !self.take(",") {
                return Ok(Servers::Ranges(ranges));
            }
        }
    }

    fn id(&mut self) -> Result<u16, String> {
        let found = self.0.next();
        let digits = found.filter(|word| word.bytes().all(|byte| byte.is_ascii_digit()));
        digits.and_then(|digits| digits.parse().ok()).ok_or_else(|| expected("a server id", found))
    }
}

fn expected(wanted: &str, found: Option<&str>) -> String {
    match found {
        Some(found) => format!("expected {wanted}, found '{}'", found.escape_debug()),
        None => format!("expected {wanted}"),
    }
}

impl Servers {
    /// Creates the set of these server ids.
    pub fn from_ids(ids: &[u16]) -> Servers {
        Servers::Ranges(ids.iter().map(|id| (*id, *id)).collect())
    }

    fn is_single(&self) -> bool {
        match self {
            Servers::Ranges(ranges) => matches!(ranges[..], [(first, last)] if first == last),
            Servers::Leader | Servers::Follower => true,
            Servers::All | Servers::Voters | Servers::Observers | Servers::Followers => false,
        }
    }
}

impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Action::Process(action, servers) => write!(f, "{action} {servers}"),
            Action::Partition(links) => write!(f, "partition {links}"),
            Action::Isolate(servers) => write!(f, "isolate {servers}"),
            Action::Heal(Some(links)) => write!(f, "heal {links}"),
            Action::Heal(None) => f.write_str("heal"),
            Action::Wait => f.write_str("wait"),
            Action::Client(fault) => write!(f, "{fault}"),
        }
    }
}

impl fmt::Display for ProcessAction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            ProcessAction::Kill => "kill",
            ProcessAction::Start => "start",
            ProcessAction::Pause => "pause",
            ProcessAction::Resume => "resume",
        })
    }
}

impl fmt::Display for Links {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Links::Between(these, those) => write!(f, "{these} from {those}"),
            Links::OneWay(from, to) => write!(f, "{from}->{to}"),
        }
    }
}

impl fmt::Display for Servers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Servers::Ranges(ranges) = self else {
            let named = NAMED_SERVERS.into_iter().find(|(_, servers)| servers == self);
            return f.write_str(named.map_or("", |(name, _)| name));
        };
        for (index, (first, last)) in ranges.iter().enumerate() {
            write!(f, "{}{first}", if index == 0 { "" } else { "," })?;
            if first != last {
                write!(f, "..{last}")?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn actions_print_in_canonical_form() {
        for (text, canonical) in [
            ("crash  leader", "kill leader"),
            ("start 1 , 3 .. 5", "start 1,3..5"),
            ("partition leader from followers", "partition leader from followers"),
            ("heal follower -> 2", "heal follower->2"),
            (" heal\n", "heal"),
        ] {
            assert_eq!(Action::parse(text).map(|it| it.to_string()), Ok(canonical.into()));
        }
    }

    #[test]
    fn errors_name_the_cause() {
        for (text, cause) in [
            ("", "expected crash, "),
            ("wipe 1", "cannot inject 'wipe' into real servers; expected crash, "),
            ("pause 1 at create /a", "cannot inject this fault at a request"),
            ("crash 1 for 2s", "cannot inject a fault with a duration"),
            ("kill", "expected a server id"),
            ("kill -9", "expected a server id, found '-9'"),
            ("kill +1", "expected a server id, found '+1'"),
            ("kill 99999", "expected a server id, found '99999'"),
            ("kill 1 2", "expected the end of the action, found '2'"),
            ("kill 3..1", "the range 3..1 is empty"),
            ("partition 1 2", "expected 'from' or '->', found '2'"),
            ("partition all->1", "expected one server on each side"),
            ("pause 一,", "found '一'"),
            (&"x".repeat(ACTION_BYTES_MAX + 1), "longer than"),
        ] {
            let error = Action::parse(text).expect_err(text);
            assert!(error.contains(cause), "{text}: {error}");
        }
    }
}
