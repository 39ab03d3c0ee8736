//! Tests of the recipes against hand-built server replies, including connection loss.

use alloc::vec::Vec;

use super::*;
use crate::wire::client::Stat;

const OWNER: u64 = 7;

/// The recipes under test, with a call counter and a clock.
struct Fixture {
    recipes: Recipes,
    calls: u64,
    now: MonoTime,
}

impl Fixture {
    fn new() -> Fixture {
        Fixture { recipes: Recipes::new(OWNER), calls: 0, now: MonoTime(0) }
    }

    /// Assigns call ids to the requests, and returns the requests and notices.
    fn submit(&mut self, actions: Vec<Action>) -> (Vec<Request>, Vec<Notice>) {
        let (mut requests, mut notices) = (Vec::new(), Vec::new());
        for action in actions {
            match action {
                Action::Send(_, request) => {
                    self.calls += 1;
                    self.recipes.sent(CallId(self.calls));
                    requests.push(request);
                }
                Action::Tell(_, notice) => notices.push(notice),
            }
        }
        (requests, notices)
    }

    fn ask(&mut self, verb: Verb, patience: WaitPolicy) -> (Vec<Request>, Vec<Notice>) {
        let path = Path::from("/l");
        let ask =
            RecipeCommand { verb, path, number: 0, text: String::new(), patience, hold_ms: 0 };
        let actions = self.recipes.execute(self.now, &ask);
        self.submit(actions)
    }

    /// Replies to the last request.
    fn reply(&mut self, result: Result<Response, CallError>) -> (Vec<Request>, Vec<Notice>) {
        let actions = self.recipes.on_reply(self.now, CallId(self.calls), &result);
        self.submit(actions)
    }

    fn fire(&mut self) -> (Vec<Request>, Vec<Notice>) {
        let actions = self.recipes.on_watches_fired(&[CallId(self.calls)]);
        self.submit(actions)
    }
}

fn created(path: &str) -> Result<Response, CallError> {
    Ok(Response::Create2 { path: path.into(), stat: Stat::default() })
}

fn children(names: &[&str]) -> Result<Response, CallError> {
    let children = names.iter().map(|name| Arc::from(*name)).collect();
    Ok(Response::Children2 { children, stat: Stat::default() })
}

const OWN: &str = "_c_0000000000000007-lock-0000000003";
const OTHER: &str = "_c_0000000000000001-lock-0000000002";

#[test]
fn lock_recovers_its_znode_after_connection_loss() {
    let mut fixture = Fixture::new();
    let (requests, _) = fixture.ask(Verb::Lock, WaitPolicy::Forever);
    assert!(matches!(&requests[..], [Request::Create2(_)]), "{requests:?}");
    assert_eq!(fixture.ask(Verb::Lock, WaitPolicy::Forever), (vec![], vec![Notice::Busy]));
    let (requests, _) = fixture.reply(Err(CallError::ConnectionLoss));
    assert!(matches!(&requests[..], [Request::Sync { .. }]), "{requests:?}");
    // An unanswered read is retried.
    let (again, _) = fixture.reply(Err(CallError::ConnectionLoss));
    assert_eq!(again, requests);
    fixture.reply(Ok(Response::Sync { path: "/l".into() }));
    // The znode exists, so no second one is created and the waiters are listed.
    let (requests, _) = fixture.reply(children(&[OWN, OTHER]));
    assert!(matches!(&requests[..], [Request::GetChildren2 { .. }]), "{requests:?}");
    let (requests, _) = fixture.reply(children(&[OWN, OTHER]));
    assert_eq!(requests, [exists_request(&child_path("/l", OTHER))]);
    fixture.reply(Ok(Response::Stat(Stat::default())));
    fixture.fire();
    let (requests, notices) = fixture.reply(children(&[OWN]));
    assert_eq!((requests, notices), (vec![], vec![Notice::Held { fence: 3 }]));
    // The lock is reentrant and must be released as often as it was acquired.
    assert_eq!(fixture.ask(Verb::Lock, WaitPolicy::Forever).1, [Notice::Held { fence: 3 }]);
    assert_eq!(fixture.ask(Verb::Unlock, WaitPolicy::Forever), (vec![], vec![Notice::Released]));
    let (requests, _) = fixture.ask(Verb::Unlock, WaitPolicy::Forever);
    assert_eq!(requests, [delete_request(&child_path("/l", OWN))]);
    // The delete is retried, although it may already have succeeded.
    assert_eq!(fixture.reply(Err(CallError::ConnectionLoss)).0, requests);
    let missing = Err(CallError::Refused { code: NO_NODE });
    assert_eq!(fixture.reply(missing), (vec![], vec![Notice::Released]));
}

#[test]
fn failed_acquire_deletes_its_znode() {
    let mut fixture = Fixture::new();
    fixture.ask(Verb::Lock, WaitPolicy::Try);
    fixture.reply(created(&child_path("/l", OWN)));
    let (requests, _) = fixture.reply(children(&[OWN, OTHER]));
    assert_eq!(requests, [delete_request(&child_path("/l", OWN))]);
    assert_eq!(fixture.reply(Ok(Response::Empty)), (vec![], vec![Notice::Busy]));

    fixture.ask(Verb::Lock, WaitPolicy::Within(100));
    fixture.reply(created(&child_path("/l", OWN)));
    fixture.reply(children(&[OWN, OTHER]));
    fixture.reply(Ok(Response::Stat(Stat::default())));
    assert_eq!(fixture.recipes.deadline(), Some(MonoTime(0).plus_ms(100)));
    let actions = fixture.recipes.tick(MonoTime(0).plus_ms(100));
    assert_eq!(fixture.submit(actions).0, [delete_request(&child_path("/l", OWN))]);
    assert_eq!(fixture.reply(Ok(Response::Empty)), (vec![], vec![Notice::TimedOut]));
    assert_eq!(fixture.recipes.deadline(), None);
}

#[test]
fn sequence_numbers_wrap_around() {
    let mut fixture = Fixture::new();
    fixture.ask(Verb::Lock, WaitPolicy::Forever);
    let own = "_c_0000000000000007-lock--2147483648";
    let last = "_c_0000000000000001-lock-2147483647";
    fixture.reply(created(&child_path("/l", own)));
    let (requests, _) = fixture.reply(children(&[own, last]));
    assert_eq!(requests, [exists_request(&child_path("/l", last))]);
}

#[test]
fn release_does_not_delete_another_owners_lock() {
    let mut fixture = Fixture::new();
    fixture.ask(Verb::HerdLock, WaitPolicy::Forever);
    assert_eq!(fixture.reply(created("/l")).1, [Notice::Held { fence: 0 }]);
    fixture.ask(Verb::HerdUnlock, WaitPolicy::Forever);
    fixture.reply(Err(CallError::ConnectionLoss));
    fixture.reply(Ok(Response::Sync { path: "/l".into() }));
    let others = Response::Data { data: Some(Bytes::from_static(b"1")), stat: Stat::default() };
    assert_eq!(fixture.reply(Ok(others)), (vec![], vec![Notice::Released]));
}

#[test]
fn creates_missing_parent() {
    let mut fixture = Fixture::new();
    let (asked, _) = fixture.ask(Verb::Lock, WaitPolicy::Forever);
    let missing = || Err(CallError::Refused { code: NO_NODE });
    let (requests, _) = fixture.reply(missing());
    assert_eq!(requests, [create_request("/l", CreateMode::Persistent, "")]);
    assert_eq!(fixture.reply(created("/l")).0, asked);
    // The command fails if the parent cannot be created.
    fixture.reply(missing());
    assert_eq!(fixture.reply(missing()), (vec![], vec![Notice::Failed { code: NO_NODE }]));
}
