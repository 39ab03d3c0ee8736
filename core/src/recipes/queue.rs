//! The queue recipe, built on sequential znodes and optionally bounded.
//!
//! When several consumers see an item, the one whose delete succeeds gets it. A bounded queue adds
//! items with a multi that fails if another item was added since the count. After a connection
//! loss, an item is never added or taken twice, but the outcome may be reported as unknown. Source:
//! ZooKeeper Recipes and Solutions, "Queues".

use alloc::collections::VecDeque;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;
use bytes::Bytes;

use super::{
    CONNECTION_LOSS, NO_NODE, Notice, Out, Reply, Wish, below, children_request, create_request,
    delete_request, is_before, names_of, number_behind, text_of,
};
use crate::sorted::sort_by;
use crate::types::Path;
use crate::wire::client::{
    CheckVersionRequest, CreateMode, ErrorCode, MultiOp, MultiResult, Request, Response,
    SetDataRequest,
};

const ITEM: &str = "item-";

/// The state machine that adds items to a queue.
#[derive(Clone, Debug, Hash)]
pub(super) struct Producer {
    folder: Path,
    owner: u64,
    /// The number of puts started, which makes item names unique.
    begun: u64,
    /// The pending items, each with the queue's capacity (0 if unbounded). The first is in
    /// progress.
    items: VecDeque<(String, u32)>,
    state: ProducerState,
}

#[derive(Clone, Debug, Hash)]
enum ProducerState {
    Idle,
    /// Counting the items in the queue.
    Counting,
    Adding,
    /// Syncing after a connection loss, so that the next read is current.
    Syncing,
    /// Checking whether the item was added.
    Finding,
    /// The queue is full.
    Waiting,
    /// Creating the queue's parent znode.
    Founding,
}

impl Producer {
    pub(super) fn new(folder: Path, owner: u64) -> Producer {
        let (items, state) = (VecDeque::new(), ProducerState::Idle);
        Producer { folder, owner, begun: 0, items, state }
    }

    pub(super) fn is_idle(&self) -> bool {
        matches!(self.state, ProducerState::Idle)
    }

    pub(super) fn ask(&mut self, command: &Wish, out: &mut Out) {
        self.items.push_back((command.text.clone(), command.number));
        if self.is_idle() {
            self.next(out);
        }
    }

    pub(super) fn woken(&mut self, out: &mut Out) {
        if matches!(self.state, ProducerState::Waiting) {
            self.count(out);
        }
    }

    pub(super) fn replied(&mut self, reply: Reply<'_>, out: &mut Out) {
        match (core::mem::replace(&mut self.state, ProducerState::Idle), reply) {
            (ProducerState::Counting, Ok(Response::Children2 { children, stat })) => {
                // The parent's data version counts the items that were added.
                let capacity = self.items.front().map_or(0, |(_, capacity)| *capacity);
                if children.len() < capacity as usize {
                    self.add(Some(stat.version), out);
                } else {
                    self.state = ProducerState::Waiting;
                }
            }
            (ProducerState::Counting, Err(NO_NODE)) => {
                self.state = ProducerState::Founding;
                out.send(create_request(&self.folder, CreateMode::Persistent, ""));
            }
            (ProducerState::Founding, _) => self.count(out),
            (ProducerState::Adding, Ok(Response::Multi(results))) => {
                let error = results.iter().find_map(|result| match result {
                    MultiResult::Error(code) if *code != ErrorCode::Ok.to_wire() => Some(*code),
                    _ => None,
                });
                match error {
                    None => self.done(Notice::Stored, out),
                    Some(code) if code == ErrorCode::BadVersion.to_wire() => self.count(out),
                    Some(code) => self.done(Notice::Failed { code }, out),
                }
            }
            (ProducerState::Adding, Ok(_)) => self.done(Notice::Stored, out),
            (ProducerState::Adding, Err(CONNECTION_LOSS)) => {
                self.state = ProducerState::Syncing;
                out.send(Request::Sync { path: self.folder.clone() });
            }
            (ProducerState::Syncing, _) => {
                self.state = ProducerState::Finding;
                out.send(children_request(&self.folder, false));
            }
            (ProducerState::Finding, Ok(response)) => {
                let name = self.name();
                let is_there = names_of(response).iter().any(|child| child.starts_with(&name));
                // A missing item was either never added or has already been taken.
                self.done(if is_there { Notice::Stored } else { Notice::Unknown }, out);
            }
            (state @ (ProducerState::Idle | ProducerState::Waiting), _) => self.state = state,
            (_, Ok(_)) => {}
            (_, Err(code)) => self.done(Notice::Failed { code }, out),
        }
    }

    fn next(&mut self, out: &mut Out) {
        let Some((_, capacity)) = self.items.front() else { return };
        let is_bounded = *capacity > 0;
        self.begun += 1;
        if is_bounded { self.count(out) } else { self.add(None, out) }
    }

    fn done(&mut self, notice: Notice, out: &mut Out) {
        self.items.pop_front();
        out.tell(notice);
        self.next(out);
    }

    fn count(&mut self, out: &mut Out) {
        self.state = ProducerState::Counting;
        out.send(children_request(&self.folder, true));
    }

    fn name(&self) -> String {
        format!("_c_{:016x}-{}-{ITEM}", self.owner, self.begun)
    }

    /// Adds the item. For a bounded queue, the parent must still have the given version.
    fn add(&mut self, version: Option<i32>, out: &mut Out) {
        let text = self.items.front().map_or("", |(text, _)| text);
        let path = below(&self.folder, &self.name());
        let create = create_request(&path, CreateMode::PersistentSequential, text);
        self.state = ProducerState::Adding;
        let (Some(version), Request::Create2(create)) = (version, &create) else {
            return out.send(create);
        };
        let path = || self.folder.clone();
        out.send(Request::Multi(vec![
            MultiOp::Check(CheckVersionRequest { path: path(), version }),
            MultiOp::SetData(SetDataRequest { path: path(), data: Some(Bytes::new()), version }),
            MultiOp::Create(create.clone()),
        ]));
    }
}

/// The state machine that takes items from a queue.
#[derive(Clone, Debug, Hash)]
pub(super) struct Consumer {
    folder: Path,
    /// The number of items still to take.
    wanted: u32,
    state: ConsumerState,
}

#[derive(Clone, Debug, Hash)]
enum ConsumerState {
    Idle,
    Listing,
    Reading {
        name: String,
        later: Vec<String>,
    },
    Deleting {
        name: String,
        text: String,
        later: Vec<String>,
    },
    /// Syncing after a connection loss, so that the next read is current.
    Syncing {
        name: String,
        text: String,
    },
    /// Checking whether the item still exists.
    Finding {
        name: String,
        text: String,
    },
    Waiting,
    /// Creating the queue's parent znode.
    Founding,
}

impl Consumer {
    pub(super) fn new(folder: Path) -> Consumer {
        Consumer { folder, wanted: 0, state: ConsumerState::Idle }
    }

    pub(super) fn is_idle(&self) -> bool {
        matches!(self.state, ConsumerState::Idle)
    }

    pub(super) fn ask(&mut self, out: &mut Out) {
        self.wanted += 1;
        if self.is_idle() {
            self.list(out);
        }
    }

    pub(super) fn woken(&mut self, out: &mut Out) {
        if matches!(self.state, ConsumerState::Waiting) {
            self.list(out);
        }
    }

    pub(super) fn replied(&mut self, reply: Reply<'_>, out: &mut Out) {
        match (core::mem::replace(&mut self.state, ConsumerState::Idle), reply) {
            (ConsumerState::Listing, Ok(response)) => {
                self.try_each(sorted(names_of(response)), out)
            }
            (ConsumerState::Listing, Err(NO_NODE)) => {
                self.state = ConsumerState::Founding;
                out.send(create_request(&self.folder, CreateMode::Persistent, ""));
            }
            (ConsumerState::Founding, _) => self.list(out),
            (ConsumerState::Reading { name, later }, Ok(Response::Data { data, .. })) => {
                let text = text_of(data.as_ref());
                self.delete(name, text, later, out);
            }
            // Another consumer took the item first.
            (ConsumerState::Reading { later, .. }, Err(NO_NODE))
            | (ConsumerState::Deleting { later, .. }, Err(NO_NODE)) => self.try_next(later, out),
            (ConsumerState::Deleting { name, text, .. }, Ok(_)) => {
                self.done(Notice::Taken { name, text }, out);
            }
            (ConsumerState::Deleting { name, text, .. }, Err(CONNECTION_LOSS)) => {
                self.state = ConsumerState::Syncing { name, text };
                out.send(Request::Sync { path: self.folder.clone() });
            }
            (ConsumerState::Syncing { name, text }, _) => {
                let path = below(&self.folder, &name);
                self.state = ConsumerState::Finding { name, text };
                out.send(Request::GetData { path, watch: false });
            }
            (ConsumerState::Finding { name, text }, Ok(_)) => {
                self.delete(name, text, Vec::new(), out);
            }
            // It is unknown which consumer took the item.
            (ConsumerState::Finding { .. }, Err(NO_NODE)) => self.done(Notice::Unknown, out),
            (state @ (ConsumerState::Idle | ConsumerState::Waiting), _) => self.state = state,
            (_, Ok(_)) => {}
            (_, Err(code)) => self.done(Notice::Failed { code }, out),
        }
    }

    fn list(&mut self, out: &mut Out) {
        self.state = ConsumerState::Listing;
        out.send(children_request(&self.folder, true));
    }

    fn try_each(&mut self, names: Vec<String>, out: &mut Out) {
        if names.is_empty() {
            self.state = ConsumerState::Waiting;
        } else {
            self.try_next(names, out);
        }
    }

    /// Tries the oldest remaining item, or lists the queue again if none is left.
    fn try_next(&mut self, mut names: Vec<String>, out: &mut Out) {
        let Some(name) = names.pop() else { return self.list(out) };
        let path = below(&self.folder, &name);
        self.state = ConsumerState::Reading { name, later: names };
        out.send(Request::GetData { path, watch: false });
    }

    fn delete(&mut self, name: String, text: String, later: Vec<String>, out: &mut Out) {
        out.send(delete_request(&below(&self.folder, &name)));
        self.state = ConsumerState::Deleting { name, text, later };
    }

    fn done(&mut self, notice: Notice, out: &mut Out) {
        self.wanted -= 1;
        out.tell(notice);
        if self.wanted > 0 {
            self.list(out);
        }
    }
}

/// Returns the item names, newest first.
fn sorted(names: &[Arc<str>]) -> Vec<String> {
    let numbered = |name: &Arc<str>| Some((number_behind(name, ITEM)?, name.to_string()));
    let mut items: Vec<(i32, String)> = names.iter().filter_map(numbered).collect();
    sort_by(&mut items, |(a, _), (b, _)| is_before(*b, *a));
    items.into_iter().map(|(_, name)| name).collect()
}
