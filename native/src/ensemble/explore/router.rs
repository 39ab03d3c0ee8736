//! Chooses the server of each session, which a client would choose at random.
//!
//! All sessions use the leader, so that no read is stale by chance. Only a session that must lag
//! uses a follower. The router passes all bytes on unchanged, as a load balancer does.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use bytes::Bytes;
use tokio::io::{AsyncReadExt, AsyncWriteExt, copy_bidirectional};
use tokio::net::{TcpListener, TcpStream};
use zablab_core::limits::HANDSHAKE_MESSAGE_MAX;
use zablab_core::types::SessionId;
use zablab_core::wire::client::ConnectRequest;

use crate::ensemble::live::{HOST, Live, supervisor};

struct Router {
    live: Arc<Live>,
    leader: u16,
    follower: u16,
    /// The number of sessions that connect before the one that uses the follower.
    lagging: Option<usize>,
    sessions: AtomicUsize,
}

/// Opens a port in place of each server's, and returns their connect string. The ports are free
/// ones, or consecutive from `first_port`.
///
/// # Errors
/// Fails if there is no leader or no free port.
pub async fn start(
    live: &Arc<Live>,
    lagging: Option<usize>,
    first_port: Option<u16>,
) -> io::Result<String> {
    let leader = supervisor::leader(&live.supervisor.observe_all().await).map(|it| it.id);
    let leader = leader.ok_or_else(|| io::Error::other("the ensemble has no leader"))?;
    let follower = if leader == 1 { 2 } else { 1 };
    if let Some(place) = lagging {
        live.faults().search.reserved_follower = Some((follower, place));
    }

    let sessions = AtomicUsize::new(0);
    let router = Arc::new(Router { live: Arc::clone(live), leader, follower, lagging, sessions });

    let mut addresses = Vec::new();
    for server in live.servers() {
        let port = first_port.map_or(0, |first| first + (server.id - 1));
        let listener = TcpListener::bind((HOST, port)).await?;
        addresses.push(listener.local_addr()?.to_string());
        let router = Arc::clone(&router);
        let requested = server.id;
        tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                tokio::spawn(Arc::clone(&router).forward(client, requested));
            }
        });
    }
    Ok(addresses.join(","))
}

impl Router {
    /// Forwards a connection. It goes to the `requested` server if the chosen one is down.
    async fn forward(self: Arc<Self>, mut client: TcpStream, requested: u16) -> io::Result<()> {
        let prefix = client.read_u32().await?;
        // A four-letter word reads as a huge length.
        let len = Some(prefix as usize).filter(|len| *len <= HANDSHAKE_MESSAGE_MAX);
        let mut payload = vec![0; len.unwrap_or_default()];
        client.read_exact(&mut payload).await?;

        let request = ConnectRequest::decode(Bytes::copy_from_slice(&payload));
        let chosen = request.map_or(requested, |request| self.choose(request.session));
        let mut server = match self.connect(chosen).await {
            Ok(server) => server,
            Err(_) => self.connect(requested).await?,
        };

        client.set_nodelay(true)?;
        server.set_nodelay(true)?;
        server.write_all(&[&prefix.to_be_bytes()[..], &payload].concat()).await?;
        copy_bidirectional(&mut client, &mut server).await.map(drop)
    }

    fn choose(&self, session: SessionId) -> u16 {
        let is_lagging = self.lagging.is_some_and(|place| match session {
            SessionId(0) => self.sessions.fetch_add(1, Ordering::Relaxed) == place,
            SessionId(id) => self.live.faults().search.opened.get(place) == Some(&id),
        });
        if is_lagging { self.follower } else { self.leader }
    }

    async fn connect(&self, id: u16) -> io::Result<TcpStream> {
        TcpStream::connect((HOST, self.live.servers()[usize::from(id) - 1].client.port)).await
    }
}
