//! Decodes messages for display, using the same codecs as the servers.
//!
//! [`super::messages`] adds the sender and receiver.

use bytes::Bytes;
use zablab_core::paxos::message::Message;
use zablab_core::paxos::{Ballot, Proposal};
use zablab_core::process::PortKind;
use zablab_core::txn::{LogRecord, Txn};
use zablab_core::types::{ServerId, SessionId, Zxid};
use zablab_core::wire::client::{
    ConnectRequest, ConnectResponse, CreateTtlRequest, ErrorCode, EventType, OpCode,
    ReconfigRequest, ReplyHeader, Request, RequestHeader, SetWatches2, WatcherEvent, XID_EVENT,
    XID_PING,
};
use zablab_core::wire::datagram::{AuthFastMessage, PollMessage};
use zablab_core::wire::election::{InitialMessage, Notification, PeerState, Vote};
use zablab_core::wire::frame::FrameBuffer;
use zablab_core::wire::quorum::{
    AckEpoch, LeaderInfo, LearnerInfo, PacketKind, PingData, QuorumPacket, RequestData,
    RevalidateReply, RevalidateRequest,
};
use zablab_core::wire::txn;

use super::frame::{MessageCategory, PacketField};
use super::paxos_message::PaxosContent;
use super::tally_frame::TallyId;
use super::znodes::display_text;
use crate::simulation::datagram::DatagramPayload;
use crate::simulation::ids::Side;
use crate::simulation::paxos;

/// The sequence number of a connection's first message. Number 0 is the handshake segment.
const FIRST_MESSAGE_SEQ: u64 = 1;
/// The maximum number of characters of client data that the inspector shows.
const DATA_PREVIEW_MAX: usize = 64;
/// The size in bytes of the length prefix of each client protocol frame.
const LENGTH_PREFIX_LEN: usize = 4;
/// The size in bytes of an encoded `Stat`.
const STAT_LEN: usize = 68;

/// A decoded message, as shown in the inspector.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct MessageInfo {
    pub(super) family: MessageCategory,
    pub(super) letters: String,
    pub(super) kind: String,
    pub(super) reply: bool,
    pub(super) quiet: bool,
    pub(super) zxid: Option<Zxid>,
    pub(super) ballot: Option<ServerId>,
    pub(super) fields: Vec<PacketField>,
    pub(super) vote: Option<Vote>,
    pub(super) path: Option<String>,
    pub(super) value: Option<String>,
    pub(super) state: Option<PeerState>,
    pub(super) resumes_session: bool,
    pub(super) paxos: Option<Box<PaxosContent>>,
    pub(super) tally: Option<TallyId>,
}

impl MessageInfo {
    fn new(family: MessageCategory, letters: &str, kind: impl Into<String>) -> MessageInfo {
        MessageInfo {
            family,
            letters: letters.to_owned(),
            kind: kind.into(),
            reply: false,
            quiet: false,
            zxid: None,
            ballot: None,
            fields: Vec::new(),
            vote: None,
            path: None,
            value: None,
            state: None,
            resumes_session: false,
            paxos: None,
            tally: None,
        }
    }

    fn reply(mut self) -> MessageInfo {
        self.reply = true;
        self
    }

    fn mark_quiet(mut self) -> MessageInfo {
        self.quiet = true;
        self
    }

    fn with_zxid(mut self, zxid: Zxid) -> MessageInfo {
        self.zxid = Some(zxid);
        self.with("zxid", format_zxid(zxid))
    }

    fn with_state(mut self, state: PeerState) -> MessageInfo {
        self.state = Some(state);
        self.with("state", format!("{state:?}").to_ascii_uppercase())
    }

    fn with(mut self, name: &str, value: impl Into<String>) -> MessageInfo {
        self.fields.push(PacketField { name: name.to_owned(), value: value.into() });
        self
    }
}

/// Decodes a message, given its port kind, direction and sequence number.
pub(super) fn describe(port: PortKind, to: Side, seq: u64, parts: &[Bytes]) -> MessageInfo {
    let info = match (port, to) {
        (PortKind::Election, Side::Acceptor) if seq == FIRST_MESSAGE_SEQ => {
            describe_initial_message(parts)
        }
        (PortKind::Election, _) => describe_notification(parts),
        (PortKind::Quorum, _) => describe_quorum_packet(parts, to),
        (PortKind::Client, Side::Acceptor) if seq == FIRST_MESSAGE_SEQ => {
            describe_connect_request(parts)
        }
        (PortKind::Client, Side::Acceptor) => describe_request(parts),
        (PortKind::Client, Side::Opener) if seq == FIRST_MESSAGE_SEQ => {
            describe_connect_response(parts)
        }
        (PortKind::Client, Side::Opener) => describe_client_reply(parts),
    };
    // Only an injected bug can produce a message that fails to decode.
    info.unwrap_or_else(|| MessageInfo::new(MessageCategory::Link, "?", "UNKNOWN").mark_quiet())
}

/// Decodes a datagram.
pub(super) fn describe_datagram(parts: &[Bytes]) -> MessageInfo {
    match parts.first().and_then(DatagramPayload::decode) {
        Some(DatagramPayload::Paxos(message)) => describe_paxos_message(&message),
        Some(content @ DatagramPayload::Poll(poll)) => describe_poll_message(content.name(), poll),
        Some(content @ DatagramPayload::Push(push)) => {
            describe_auth_fast_message(content.name(), push)
        }
        None => MessageInfo::new(MessageCategory::Link, "?", "UNKNOWN").mark_quiet(),
    }
}

/// Adds a vote's candidate and zxid, unless they are a non-voter's placeholders.
fn with_candidate(mut info: MessageInfo, leader: ServerId, zxid: Zxid) -> MessageInfo {
    if !leader.is_valid() {
        return info;
    }
    info.ballot = Some(leader);
    info.with("leader", leader.to_string()).with_zxid(zxid)
}

fn describe_poll_message(name: &str, poll: PollMessage) -> MessageInfo {
    let new = |letters| MessageInfo::new(MessageCategory::Election, letters, name);
    match poll {
        PollMessage::Ask { xid } => new("PL").with("xid", xid.to_string()),
        PollMessage::Answer { xid, sid, leader, zxid } => {
            let info = new("V").reply().with("xid", xid.to_string());
            with_candidate(info.with("sid", sid.to_string()), leader, zxid)
        }
    }
}

fn describe_auth_fast_message(name: &str, push: AuthFastMessage) -> MessageInfo {
    let new = |letters, tag: u64, state: PeerState| {
        let info = MessageInfo::new(MessageCategory::Election, letters, name);
        info.with("tag", tag.to_string()).with_state(state)
    };
    let voting = |info: MessageInfo, vote: Vote| {
        let info = with_candidate(info, vote.leader, vote.zxid);
        info.with("electionEpoch", vote.election_epoch.to_string())
    };
    match push {
        AuthFastMessage::ChallengeRequest { tag, state } => new("CQ", tag, state),
        AuthFastMessage::Challenge { tag, state, challenge } => {
            new("CH", tag, state).reply().with("challenge", format!("{challenge:#x}"))
        }
        AuthFastMessage::Notification { tag, state, vote, challenge } => {
            voting(new("N", tag, state), vote).with("challenge", format!("{challenge:#x}"))
        }
        AuthFastMessage::Ack { tag, state, vote } => voting(new("A", tag, state).reply(), vote),
    }
}

fn describe_paxos_message(message: &Message) -> MessageInfo {
    let number =
        |ballot: &Ballot| format!("({},{})", ballot.round, paxos::process_name(ballot.proposer));
    let accepted = |info: MessageInfo, accepted: &Option<Proposal>| match accepted {
        Some(Proposal { ballot, value }) => {
            info.with("accepted", number(ballot)).with("value", value.to_string())
        }
        None => info.with("accepted", "none"),
    };
    let tally = match message {
        Message::Prepare { ballot } => Some(TallyId::PaxosPromises(*ballot)),
        Message::Accept(proposal) => Some(TallyId::PaxosAcceptances(proposal.ballot)),
        _ => None,
    };
    let new = |family, letters| MessageInfo {
        paxos: Some(Box::new(PaxosContent::of(message))),
        tally,
        ..MessageInfo::new(family, letters, message.name())
    };
    match message {
        Message::Prepare { ballot } => {
            new(MessageCategory::Election, "PR").with("ballot", number(ballot))
        }
        Message::Promise { ballot, accepted: before } => {
            let promise = new(MessageCategory::Election, "PM").reply();
            accepted(promise.with("ballot", number(ballot)), before)
        }
        Message::Nack { ballot, promised } => new(MessageCategory::Election, "NK")
            .reply()
            .with("ballot", number(ballot))
            .with("promised", number(promised)),
        Message::Accept(Proposal { ballot, value }) => new(MessageCategory::Broadcast, "AC")
            .with("ballot", number(ballot))
            .with("value", value.to_string()),
        Message::Accepted(Proposal { ballot, value }) => new(MessageCategory::Broadcast, "AD")
            .reply()
            .with("ballot", number(ballot))
            .with("value", value.to_string()),
        Message::Read { .. } => new(MessageCategory::Client, "RD"),
        Message::State { accepted: has, .. } => {
            accepted(new(MessageCategory::Client, "ST").reply(), has)
        }
    }
}

/// Formats a zxid as `(epoch,counter)`.
fn format_zxid(zxid: Zxid) -> String {
    format!("({},{})", zxid.epoch(), zxid.counter())
}

fn to_frame_buffer(parts: &[Bytes]) -> FrameBuffer {
    let mut buffer = FrameBuffer::default();
    parts.iter().for_each(|part| buffer.push(part.clone()));
    buffer
}

/// Returns the body of a client protocol frame, without its length prefix.
fn frame_body(parts: &[Bytes]) -> Option<Bytes> {
    let mut buffer = to_frame_buffer(parts);
    let all = buffer.take(buffer.len());
    if all.len() < LENGTH_PREFIX_LEN {
        return None;
    }
    Some(all.slice(LENGTH_PREFIX_LEN..))
}

fn describe_initial_message(parts: &[Bytes]) -> Option<MessageInfo> {
    let greeting = InitialMessage::decode(&mut to_frame_buffer(parts)).ok()??;
    let info = MessageInfo::new(MessageCategory::Election, "HI", "INITIAL").mark_quiet();
    Some(info.with("sid", greeting.sid().to_string()))
}

fn describe_notification(parts: &[Bytes]) -> Option<MessageInfo> {
    let mut buffer = to_frame_buffer(parts);
    let Notification { state, vote, version, config: _, next: _ } =
        Notification::decode(&mut buffer).ok()??;
    let info = MessageInfo::new(MessageCategory::Election, "N", "NOTIFICATION");
    // A leader or follower sends a notification only as a reply.
    let mut info = if state == PeerState::Looking { info } else { info.reply() };
    info = info.with_state(state);
    if vote.leader.is_valid() {
        info.vote = Some(vote);
        if !info.reply {
            info.tally = Some(TallyId::Votes(vote.leader, vote.election_epoch));
        }
        info = with_candidate(info, vote.leader, vote.zxid);
        info = info.with("peerEpoch", vote.peer_epoch.to_string());
    }
    let info = info.with("electionEpoch", vote.election_epoch.to_string());
    Some(info.with("version", version.to_string()))
}

fn describe_quorum_packet(parts: &[Bytes], to: Side) -> Option<MessageInfo> {
    let mut buffer = to_frame_buffer(parts);
    // A snapshot body either fails to decode as a packet or leaves trailing bytes.
    let packet = match QuorumPacket::decode(&mut buffer) {
        Ok(Some(packet)) if buffer.is_empty() => packet,
        _ => return Some(MessageInfo::new(MessageCategory::Sync, "SN", "SNAPSHOT")),
    };

    let (family, letters) = packet_label(&packet);
    let mut info = MessageInfo::new(family, letters, packet_name(packet.kind));
    // The leader is the acceptor of a quorum connection.
    let by_leader = to == Side::Opener;
    info.reply = match packet.kind {
        PacketKind::Ack | PacketKind::AckEpoch | PacketKind::Sync => true,
        PacketKind::Ping => !by_leader,
        PacketKind::Revalidate => by_leader,
        _ => false,
    };
    info.quiet = packet.kind == PacketKind::Ping;
    info.tally = match packet.kind {
        PacketKind::LeaderInfo => Some(TallyId::Promises(packet.zxid.epoch())),
        PacketKind::NewLeader => Some(TallyId::Synced(packet.zxid.epoch())),
        PacketKind::Proposal => Some(TallyId::Acks(packet.zxid)),
        _ => None,
    };
    if packet.zxid != QuorumPacket::NO_ZXID && packet.kind != PacketKind::Sync {
        info = info.with_zxid(packet.zxid);
    }
    Some(match &packet.data {
        Some(data) => packet_data(info, packet.kind, by_leader, data.clone()),
        None => info,
    })
}

/// Returns the name of a quorum packet, such as `ACKEPOCH`.
pub(super) fn packet_name(kind: PacketKind) -> String {
    format!("{kind:?}").to_ascii_uppercase()
}

fn packet_label(packet: &QuorumPacket) -> (MessageCategory, &'static str) {
    match packet.kind {
        PacketKind::FollowerInfo => (MessageCategory::Sync, "FI"),
        PacketKind::ObserverInfo => (MessageCategory::Sync, "OI"),
        PacketKind::LeaderInfo => (MessageCategory::Sync, "LI"),
        PacketKind::AckEpoch => (MessageCategory::Sync, "AE"),
        PacketKind::Diff => (MessageCategory::Sync, "DF"),
        PacketKind::Trunc => (MessageCategory::Sync, "TR"),
        PacketKind::Snap => (MessageCategory::Sync, "SN"),
        PacketKind::NewLeader => (MessageCategory::Sync, "NL"),
        PacketKind::UpToDate => (MessageCategory::Sync, "UP"),
        // A zxid with counter 0 acknowledges NEWLEADER or UPTODATE.
        PacketKind::Ack if packet.zxid.counter() == 0 => (MessageCategory::Sync, "A"),
        PacketKind::Ack => (MessageCategory::Broadcast, "A"),
        PacketKind::Request => (MessageCategory::Broadcast, "RQ"),
        PacketKind::Proposal => (MessageCategory::Broadcast, "P"),
        PacketKind::Commit | PacketKind::CommitAndActivate => (MessageCategory::Broadcast, "C"),
        PacketKind::Inform | PacketKind::InformAndActivate => (MessageCategory::Broadcast, "IN"),
        PacketKind::Sync => (MessageCategory::Broadcast, "SY"),
        PacketKind::Revalidate => (MessageCategory::Broadcast, "RV"),
        PacketKind::Ping => (MessageCategory::Heartbeat, "."),
    }
}

fn packet_data(
    described: MessageInfo,
    kind: PacketKind,
    by_leader: bool,
    data: Bytes,
) -> MessageInfo {
    match kind {
        PacketKind::CommitAndActivate | PacketKind::InformAndActivate => {
            let leader = data.first_chunk::<8>().map(|sid| i64::from_be_bytes(*sid));
            match leader {
                Some(leader) => described.with("designatedLeader", leader.to_string()),
                None => described,
            }
        }
        PacketKind::Proposal | PacketKind::Inform => match txn::decode(data) {
            Ok(record) => record_fields(described, &record),
            Err(_) => described,
        },
        PacketKind::Request => match RequestData::decode(data) {
            Ok(request) => {
                let described = described
                    .with("sessionId", request.session.to_string())
                    .with("cxid", request.cxid.to_string())
                    .with("type", op_name(request.op));
                match Request::decode(request.op, request.body) {
                    Ok(request) => MessageInfo {
                        value: written_data(&request).map(|text| preview_text(text.as_bytes())),
                        ..request_fields(described, &request)
                    },
                    Err(_) => described,
                }
            }
            Err(_) => described,
        },
        PacketKind::FollowerInfo | PacketKind::ObserverInfo => match LearnerInfo::decode(data) {
            Ok(info) => described
                .with("serverid", info.sid.to_string())
                .with("protocolVersion", format!("{:#x}", info.protocol_version))
                .with("configVersion", info.config_version.to_string()),
            Err(_) => described,
        },
        PacketKind::LeaderInfo => match LeaderInfo::decode(data) {
            Ok(info) => described.with("protocolVersion", format!("{:#x}", info.protocol_version)),
            Err(_) => described,
        },
        PacketKind::AckEpoch => match AckEpoch::decode(data) {
            Ok(ack) => {
                let epoch = ack.current_epoch.map_or("-1".to_owned(), |epoch| epoch.to_string());
                described.with("currentEpoch", epoch)
            }
            Err(_) => described,
        },
        PacketKind::Ping => match PingData::decode(data) {
            Ok(ping) => described.with("sessions", ping.touched.len().to_string()),
            Err(_) => described,
        },
        PacketKind::Revalidate if by_leader => match RevalidateReply::decode(data) {
            Ok(reply) => described
                .with("sessionId", reply.session.to_string())
                .with("valid", reply.valid.to_string()),
            Err(_) => described,
        },
        PacketKind::Revalidate => match RevalidateRequest::decode(data) {
            Ok(asked) => described
                .with("sessionId", asked.session.to_string())
                .with("timeout", asked.timeout_ms.to_string()),
            Err(_) => described,
        },
        _ => described.with("data", format!("{} bytes", data.len())),
    }
}

fn record_fields(info: MessageInfo, record: &LogRecord) -> MessageInfo {
    let header = record.header;
    let info = info
        .with("clientId", header.session.to_string())
        .with("cxid", header.cxid.to_string())
        .with("type", txn_name(&record.txn));
    match (txn_path(&record.txn), &record.txn) {
        (Some(path), Txn::Create(create)) => {
            info.with("path", path).with("data", data_text(create.data.as_ref()))
        }
        (Some(path), Txn::SetData { data, version, .. }) => info
            .with("path", path)
            .with("data", data_text(data.as_ref()))
            .with("version", version.to_string()),
        (Some(path), _) => info.with("path", path),
        (None, Txn::CreateSession { timeout_ms }) => info.with("timeOut", timeout_ms.to_string()),
        (None, Txn::Error(code)) => info.with("err", error_name(*code)),
        (None, _) => info,
    }
}

fn describe_connect_request(parts: &[Bytes]) -> Option<MessageInfo> {
    let asked = ConnectRequest::decode(frame_body(parts)?).ok()?;
    let mut info = MessageInfo::new(MessageCategory::Client, "CN", "connect")
        .with("sessionId", asked.session.to_string())
        .with("timeOut", asked.timeout_ms.to_string());
    info.resumes_session = asked.session != SessionId(0);
    Some(info.with("lastZxidSeen", format_zxid(asked.last_zxid_seen)))
}

fn describe_connect_response(parts: &[Bytes]) -> Option<MessageInfo> {
    let response = ConnectResponse::decode(frame_body(parts)?).ok()?;
    // A timeout of 0 means that the session was rejected.
    let letters = if response.timeout_ms > 0 { "OK" } else { "ERR" };
    let info = MessageInfo::new(MessageCategory::Client, letters, "connectResponse").reply();
    let info = info.with("sessionId", response.session.to_string());
    Some(info.with("timeOut", response.timeout_ms.to_string()))
}

fn describe_request(parts: &[Bytes]) -> Option<MessageInfo> {
    let (header, body) = RequestHeader::decode(frame_body(parts)?).ok()?;
    if header.xid == XID_PING {
        return Some(MessageInfo::new(MessageCategory::Heartbeat, ".", "ping").mark_quiet());
    }
    let kind = op_name(header.op);
    let family = MessageInfo::new(MessageCategory::Client, request_label(header.op), kind);
    let info = family.with("xid", header.xid.to_string());
    Some(match Request::decode(header.op, body) {
        Ok(request) => MessageInfo {
            path: request.path().map(|path| path.to_string()),
            value: written_data(&request),
            ..request_fields(info, &request)
        },
        Err(_) => info,
    })
}

fn request_fields(info: MessageInfo, request: &Request) -> MessageInfo {
    let info = match request.path() {
        Some(path) => info.with("path", path.to_string()),
        None => info,
    };
    match request {
        Request::Create(create)
        | Request::Create2(create)
        | Request::CreateContainer(create)
        | Request::CreateTtl(CreateTtlRequest { create, .. }) => info
            .with("data", data_text(create.data.as_ref()))
            .with("flags", create.flags.to_string()),
        Request::SetAcl(set) => info.with("version", set.version.to_string()),
        Request::MultiRead(ops) => info.with("ops", ops.len().to_string()),
        Request::GetEphemerals { prefix } => info.with("prefixPath", prefix.to_string()),
        Request::Auth(auth) => info.with("scheme", auth.scheme.clone()),
        Request::AddWatch { mode, .. } => info.with("mode", mode.to_string()),
        Request::CheckWatches { kind, .. } | Request::RemoveWatches { kind, .. } => {
            info.with("type", kind.to_string())
        }
        Request::SetData(set) => {
            info.with("data", data_text(set.data.as_ref())).with("version", set.version.to_string())
        }
        Request::Delete(delete) => info.with("version", delete.version.to_string()),
        Request::Exists { watch, .. }
        | Request::GetData { watch, .. }
        | Request::GetChildren { watch, .. }
        | Request::GetChildren2 { watch, .. } => info.with("watch", watch.to_string()),
        Request::Multi(ops) => info.with("ops", ops.len().to_string()),
        Request::Reconfig(reconfig) => {
            let ReconfigRequest { joining, leaving, new_members, from_config } = reconfig;
            let fields = [
                ("joiningServers", joining),
                ("leavingServers", leaving),
                ("newMembers", new_members),
            ];
            let mut info = info;
            for (name, text) in fields {
                if let Some(text) = text {
                    info = info.with(name, text.clone());
                }
            }
            info.with("curConfigId", from_config.to_string())
        }
        Request::CreateSession { timeout_ms } => info.with("timeOut", timeout_ms.to_string()),
        Request::SetWatches(watches) | Request::SetWatches2(SetWatches2 { once: watches, .. }) => {
            info.with("relativeZxid", format_zxid(watches.relative_zxid))
        }
        Request::CloseSession
        | Request::Check(_)
        | Request::GetAcl { .. }
        | Request::GetAllChildrenNumber { .. }
        | Request::DeleteContainer { .. }
        | Request::WhoAmI
        | Request::Sync { .. }
        | Request::Ping => info,
    }
}

fn describe_client_reply(parts: &[Bytes]) -> Option<MessageInfo> {
    let (header, body) = ReplyHeader::decode(frame_body(parts)?).ok()?;
    if header.xid == XID_PING {
        return Some(
            MessageInfo::new(MessageCategory::Heartbeat, ".", "ping").reply().mark_quiet(),
        );
    }
    if header.xid == XID_EVENT {
        let event = WatcherEvent::decode(body).ok()?;
        let kind = EventType::from_wire(event.kind).map(|kind| format!("{kind:?}"));
        let info = MessageInfo::new(MessageCategory::Client, "W", "watch event");
        // A notification for a change missed while disconnected has no zxid.
        let is_of_change = header.zxid.to_wire() > 0;
        let info = if is_of_change { info.with_zxid(header.zxid) } else { info };
        let info = info.with("type", kind.unwrap_or_else(|| event.kind.to_string()));
        let path = event.path.to_string();
        return Some(MessageInfo { path: Some(path.clone()), ..info.with("path", path) });
    }
    let letters = if header.err == ErrorCode::Ok.to_wire() { "OK" } else { "ERR" };
    let info = MessageInfo::new(MessageCategory::Client, letters, "reply").reply();
    let info = info.with("xid", header.xid.to_string()).with_zxid(header.zxid);
    Some(info.with("err", error_name(header.err)))
}

/// Returns the data that a request writes, as text.
pub(super) fn written_data(request: &Request) -> Option<String> {
    let data = match request {
        Request::Create(create)
        | Request::Create2(create)
        | Request::CreateContainer(create)
        | Request::CreateTtl(CreateTtlRequest { create, .. }) => &create.data,
        Request::SetData(set) => &set.data,
        _ => return None,
    };
    data.as_deref().filter(|data| !data.is_empty()).map(display_text)
}

/// Returns the data in a reply to `getData`, as text. A reply does not name its operation, so this
/// returns `None` unless the client's `pending` requests rule out other replies of the same shape.
pub(super) fn read_data<'a>(
    parts: &[Bytes],
    mut pending: impl Iterator<Item = &'a Request>,
) -> Option<String> {
    let is_unambiguous = pending.all(|request| {
        matches!(request, Request::GetData { .. } | Request::SetData(_) | Request::Sync { .. })
    });
    if !is_unambiguous {
        return None;
    }

    let (_, body) = ReplyHeader::decode(frame_body(parts)?).ok()?;
    let (len, rest) = body.split_first_chunk()?;
    let (data, stat) = rest.split_at_checked(u32::from_be_bytes(*len) as usize)?;
    if stat.len() != STAT_LEN {
        return None;
    }
    Some(display_text(data))
}

fn request_label(op: i32) -> &'static str {
    match OpCode::from_wire(op) {
        Some(OpCode::Create | OpCode::Create2) => "cr",
        Some(OpCode::SetData) => "set",
        Some(OpCode::GetData) => "get",
        Some(OpCode::Exists) => "ex",
        Some(OpCode::GetChildren | OpCode::GetChildren2) => "ls",
        Some(OpCode::Delete) => "del",
        Some(OpCode::Sync) => "sy",
        Some(OpCode::Multi) => "mul",
        Some(OpCode::CloseSession) => "CL",
        Some(OpCode::SetWatches | OpCode::SetWatches2) => "sw",
        Some(_) | None => "rq",
    }
}

/// Returns the user-facing name of an operation.
pub(super) fn op_name(op: i32) -> String {
    match OpCode::from_wire(op) {
        Some(OpCode::Create | OpCode::Create2) => "create".to_owned(),
        Some(OpCode::SetData) => "set".to_owned(),
        Some(OpCode::GetData) => "get".to_owned(),
        Some(OpCode::GetChildren | OpCode::GetChildren2) => "children".to_owned(),
        Some(OpCode::CreateSession) => "session".to_owned(),
        Some(OpCode::CloseSession) => "close".to_owned(),
        Some(op) => {
            let name = format!("{op:?}");
            let (first, rest) = name.split_at(1);
            first.to_ascii_lowercase() + rest
        }
        None => op.to_string(),
    }
}

/// Returns the user-facing name of a transaction's operation.
pub(super) fn txn_name(txn: &Txn) -> String {
    op_name(txn.op().to_wire())
}

/// Returns a transaction's znode path, if it affects exactly one znode.
pub(super) fn txn_path(txn: &Txn) -> Option<String> {
    match txn {
        Txn::Create(create) => Some(create.path.to_string()),
        Txn::Delete { path, .. }
        | Txn::SetData { path, .. }
        | Txn::SetAcl { path, .. }
        | Txn::Check { path, .. } => Some(path.to_string()),
        Txn::CreateSession { .. } | Txn::CloseSession { .. } | Txn::Error(_) | Txn::Multi(_) => {
            None
        }
    }
}

/// Returns the start of the data that a transaction writes, as text.
pub(super) fn txn_value(txn: &Txn) -> Option<String> {
    let data = match txn {
        Txn::Create(create) => &create.data,
        Txn::SetData { data, .. } => data,
        _ => return None,
    };
    data.as_deref().filter(|data| !data.is_empty()).map(preview_text)
}

/// Returns the client-facing name of an error code, or `OK` for success.
pub(crate) fn error_name(code: i32) -> String {
    ErrorCode::from_wire(code)
        .map_or_else(|| code.to_string(), |code| format!("{code:?}").to_ascii_uppercase())
}

/// Formats znode data as quoted text, truncating long values.
fn data_text(data: Option<&Bytes>) -> String {
    data.map_or_else(|| "null".to_owned(), |data| format!("\"{}\"", preview_text(data)))
}

/// Converts data to text. A long value is truncated and ends with an ellipsis.
fn preview_text(data: &[u8]) -> String {
    // This runs for every visible log entry, so avoid decoding a large value. A character has at
    // most four bytes.
    let text = String::from_utf8_lossy(&data[..data.len().min(4 * (DATA_PREVIEW_MAX + 1))]);
    let mut short: String = text.chars().take(DATA_PREVIEW_MAX).collect();
    if short.len() < text.len() {
        short.push('…');
    }
    short
}
