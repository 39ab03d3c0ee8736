//! A client that pings and reconnects on a thread of its own.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, Weak};
use std::time::{Duration, Instant};

use zablab_core::client::SessionState;
use zablab_harness::lock_ignoring_poison;
use zablab_tests::outcomes::sessions::{Action, Owner, SERVERS, Status};

use super::stalls::StallDetector;
use crate::client::Client;

/// How often the thread looks for new actions.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// One session. Its thread ends with the session, or when this handle is dropped.
pub struct BackgroundClient {
    mailbox: Arc<Mutex<Mailbox>>,
}

/// The two fields share a lock, so that the status never predates an action.
struct Mailbox {
    actions: Vec<Action>,
    status: Status,
}

impl BackgroundClient {
    /// Opens a session. `addresses` are those of [`SERVERS`].
    pub fn open(owner: Owner, addresses: Vec<SocketAddr>, stalls: StallDetector) -> Self {
        let mailbox = Arc::new(Mutex::new(Mailbox { actions: Vec::new(), status: Status::Busy }));
        let weak = Arc::downgrade(&mailbox);
        std::thread::spawn(move || {
            let client = Client::new(&addresses, owner.timeout(), owner.number().into());
            serve(client, &weak, &stalls);
        });
        BackgroundClient { mailbox }
    }

    /// Passes `action` to the thread.
    pub fn act(&self, action: Action) {
        let mut mailbox = lock_ignoring_poison(&self.mailbox);
        if mailbox.status != Status::Ended {
            mailbox.actions.push(action);
            mailbox.status = Status::Busy;
        }
    }

    /// Returns the state of the session.
    pub fn status(&self) -> Status {
        lock_ignoring_poison(&self.mailbox).status
    }
}

fn serve(mut client: Client, mailbox: &Weak<Mutex<Mailbox>>, stalls: &StallDetector) {
    while let Some(mailbox) = mailbox.upgrade() {
        let began = Instant::now();
        let mut mailbox = lock_ignoring_poison(&mailbox);
        for action in mailbox.actions.drain(..) {
            match action {
                Action::Open => unreachable!("a new session gets a new client"),
                Action::Send(request) => drop(client.submit(request)),
                Action::Reconnect => client.drop_connection(),
                Action::Close => client.begin_close(),
            }
        }
        mailbox.status = status(&client);
        if mailbox.status == Status::Ended {
            return;
        }
        drop(mailbox);

        client.idle(POLL_INTERVAL);
        stalls.check(began, POLL_INTERVAL);
    }
}

fn status(client: &Client) -> Status {
    let view = client.view();
    match view.state {
        SessionState::Connected { session, server } if view.outstanding.is_empty() => {
            Status::Idle { session, server: SERVERS[server] }
        }
        SessionState::Connecting
        | SessionState::Connected { .. }
        | SessionState::ConnectedReadOnly { .. } => Status::Busy,
        SessionState::Expired | SessionState::Closed | SessionState::AuthFailed => Status::Ended,
    }
}
