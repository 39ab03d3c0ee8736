//! A TCP stream with optional TLS.
//!
//! The `try_` methods never block; callers wait for readiness separately. With TLS, written data
//! may remain in the session's buffer until the next write, and [`Stream::is_flushed`] reports
//! whether that is the case.

use std::collections::VecDeque;
use std::io::{self, BufRead, IoSlice, Read, Write};
use std::net::Shutdown;
use std::os::fd::AsFd;
use std::sync::{Mutex, MutexGuard, PoisonError};

use bytes::{Buf, Bytes, BytesMut};
use rustls::Connection as Session;
use rustls::pki_types::CertificateDer;
use socket2::SockRef;
use tokio::io::Interest;
use tokio::net::TcpStream;

use super::Permit;
use super::gate::{Gate, GatedSocket};
use super::tls_error::to_io_error;

/// The maximum number of buffers per vectored write.
const MAX_IO_SLICES: usize = 1024;
const HANDSHAKE_EOF_MESSAGE: &str = "the peer closed the connection during the TLS handshake";

/// A bidirectional byte stream, plaintext or TLS.
#[derive(Debug)]
pub struct Stream {
    socket: TcpStream,
    tls: Option<Box<TlsState>>,
    /// The permit of an incoming connection, released after the socket is closed.
    permit: Option<Permit>,
    /// The data exchanged during the SASL handshake.
    pub(super) handshake_data: HandshakeData,
    /// Stalls the stream during a partition.
    /// Set only on connections that a server of `zablab up` opens to another server.
    gated: Option<Box<GatedSocket>>,
}

/// The part of the core's protocol that was exchanged during the SASL handshake.
#[derive(Debug, Default)]
pub struct HandshakeData {
    /// The bytes already received from the peer.
    pub received: Bytes,
    /// Whether the core's initial message has been sent.
    pub sent_initial_message: bool,
}

#[derive(Debug)]
struct TlsState {
    session: Mutex<Session>,
    subject: Option<String>,
}

impl Stream {
    /// Creates a TLS stream. [`Stream::handshake`] must be called before any other IO.
    pub fn new_tls(socket: TcpStream, session: impl Into<Session>) -> Stream {
        let session = Mutex::new(session.into());
        let tls = Some(Box::new(TlsState { session, subject: None }));
        Stream { tls, ..socket.into() }
    }

    /// Performs the TLS handshake.
    ///
    /// # Errors
    /// Fails on a socket error or a TLS error. The peer is notified of a TLS error by an alert.
    pub async fn handshake(&self) -> io::Result<()> {
        loop {
            self.flush().await?;
            if self.session().is_none_or(|session| !session.is_handshaking()) {
                return Ok(());
            }
            self.socket.readable().await?;
            let Some(mut session) = self.session() else { return Ok(()) };
            match session.read_tls(&mut RawSocket(&self.socket)) {
                Ok(0) => {
                    return Err(io::Error::new(
                        io::ErrorKind::UnexpectedEof,
                        HANDSHAKE_EOF_MESSAGE,
                    ));
                }
                read => ignore_would_block(read)?,
            }
            if let Err(error) = session.process_new_packets() {
                // Try to send the alert. If that would block, the peer only sees the connection
                // close.
                let _ = session.write_tls(&mut RawSocket(&self.socket));
                return Err(to_io_error(error));
            }
        }
    }

    /// Returns the peer's end-entity certificate.
    pub fn certificate(&self) -> Option<CertificateDer<'static>> {
        Some(self.session()?.peer_certificates()?.first()?.clone().into_owned())
    }

    /// Returns the peer's certificate chain, which is empty if it presented none.
    pub fn chain(&self) -> Vec<CertificateDer<'static>> {
        self.session().and_then(|it| it.peer_certificates().map(Vec::from)).unwrap_or_default()
    }

    /// Returns the negotiated cipher suite.
    #[cfg(test)]
    pub(super) fn cipher_suite(&self) -> Option<rustls::SupportedCipherSuite> {
        self.session()?.negotiated_cipher_suite()
    }

    /// Sets the subject of the client's certificate.
    pub fn with_subject(mut self, subject: String) -> Stream {
        if let Some(tls) = &mut self.tls {
            tls.subject = Some(subject);
        }
        self
    }

    /// Attaches the permit of an incoming connection.
    pub fn with_permit(self, permit: Permit) -> Stream {
        Stream { permit: Some(permit), ..self }
    }

    /// Makes the stream stall while `gate` is blocked.
    pub fn with_gate(self, gate: Option<Gate>) -> Stream {
        let socket = || self.socket.as_fd().try_clone_to_owned().ok();
        let gated = gate.map(|gate| Box::new(GatedSocket { gate, socket: socket() }));
        Stream { gated, ..self }
    }

    /// Attaches the data exchanged during the SASL handshake.
    pub fn with_handshake_data(self, handshake_data: HandshakeData) -> Stream {
        Stream { handshake_data, ..self }
    }

    /// Returns the connection's permit, or `None` for an outgoing connection.
    pub fn permit(&self) -> Option<&Permit> {
        self.permit.as_ref()
    }

    /// Returns the subject of the client's verified certificate.
    pub fn subject(&self) -> Option<&str> {
        self.tls.as_ref()?.subject.as_deref()
    }

    /// Returns whether the stream uses TLS.
    pub fn is_secure(&self) -> bool {
        self.tls.is_some()
    }

    /// Clears read readiness after a short read, to save a system call. Must be called on the
    /// thread that polls the socket, or a readiness event since that read could be lost.
    pub fn clear_read_readiness(&self) {
        if self.tls.is_none() {
            let _ = self
                .socket
                .try_io::<()>(Interest::READABLE, || Err(io::ErrorKind::WouldBlock.into()));
        }
    }

    /// Waits until the stream may be readable.
    ///
    /// # Errors
    /// Fails on a socket error.
    pub async fn readable(&self) -> io::Result<()> {
        if let Some(gate) = self.gate().filter(|gate| gate.blocks_reads()) {
            Box::pin(gate.readable()).await;
        }
        let has_more = self.session().is_some_and(|mut session| {
            // This decrypts no new data; it only reports the buffered plaintext.
            session.process_new_packets().is_ok_and(|state| state.plaintext_bytes_to_read() > 0)
        });
        if has_more { Ok(()) } else { self.socket.readable().await }
    }

    /// Waits until the stream may be writable.
    ///
    /// # Errors
    /// Fails on a socket error.
    pub async fn writable(&self) -> io::Result<()> {
        self.wait_for_gate().await;
        self.socket.writable().await
    }

    /// Reads available data into the buffer's spare capacity. Returns 0 at end of stream.
    ///
    /// # Errors
    /// Returns `WouldBlock` if no data is available, or a socket or TLS error.
    pub fn try_read_buf(&self, buffer: &mut BytesMut) -> io::Result<usize> {
        if self.gate().is_some_and(Gate::blocks_reads) {
            return Err(io::ErrorKind::WouldBlock.into());
        }
        let Some(mut session) = self.session() else { return self.socket.try_read_buf(buffer) };

        let before = buffer.len();
        loop {
            let room = buffer.capacity() - buffer.len();
            match session.reader().fill_buf() {
                Ok([]) => return Ok(buffer.len() - before),
                Ok(_) if room == 0 => return Ok(buffer.len() - before),
                Ok(plain) => {
                    let n = plain.len().min(room);
                    buffer.extend_from_slice(&plain[..n]);
                    session.reader().consume(n);
                    continue;
                }
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
                Err(error) => return Err(error),
            }

            match session.read_tls(&mut RawSocket(&self.socket)) {
                Ok(0) => return Ok(buffer.len() - before),
                Ok(_) => {}
                // Return the data received before a reset; the next read reports the failure.
                Err(_) if buffer.len() > before => return Ok(buffer.len() - before),
                Err(error) => return Err(error),
            }

            let processed = session.process_new_packets();
            if session.wants_write() {
                // Send any pending TLS response or alert. If that would block, it is sent before
                // the next write.
                let _ = session.write_tls(&mut RawSocket(&self.socket));
            }
            processed.map_err(to_io_error)?;
        }
    }

    /// Waits for data and reads it into the buffer's spare capacity. Returns 0 at end of stream.
    ///
    /// # Errors
    /// Fails on a socket error or a TLS error.
    pub async fn read(&self, buffer: &mut BytesMut) -> io::Result<usize> {
        loop {
            self.readable().await?;
            match self.try_read_buf(buffer) {
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
                read => return read,
            }
        }
    }

    /// Writes all of `bytes` to the socket.
    ///
    /// # Errors
    /// Fails on a socket error.
    pub async fn write_all(&self, bytes: Bytes) -> io::Result<()> {
        if bytes.is_empty() { Ok(()) } else { self.send([bytes].into()).await }
    }

    /// Waits until the TLS session has passed all its buffered data to the socket.
    async fn flush(&self) -> io::Result<()> {
        self.send(VecDeque::new()).await
    }

    async fn send(&self, mut buffers: VecDeque<Bytes>) -> io::Result<()> {
        while !buffers.is_empty() || !self.is_flushed() {
            self.writable().await?;
            ignore_would_block(self.try_write(&mut buffers))?;
        }
        Ok(())
    }

    /// Reads and discards raw data until the peer closes the connection.
    ///
    /// # Errors
    /// Fails on a socket error.
    pub async fn drain(&self) -> io::Result<()> {
        loop {
            self.socket.readable().await?;
            match self.socket.try_read(&mut [0; 4096]) {
                Ok(0) => return Ok(()),
                read => ignore_would_block(read)?,
            }
            // Yield periodically so that an always-ready socket cannot monopolize the thread.
            tokio::task::coop::consume_budget().await;
        }
    }

    /// Writes as much as possible without blocking, removes it from the queue, and returns the
    /// number of bytes.
    ///
    /// # Errors
    /// Returns `WouldBlock` if nothing could be written, or a socket error.
    pub fn try_write(&self, buffers: &mut VecDeque<Bytes>) -> io::Result<u64> {
        if self.gate().is_some_and(Gate::blocks_writes) {
            return Err(io::ErrorKind::WouldBlock.into());
        }
        let Some(mut session) = self.session() else {
            let written = self.socket.try_write_vectored(&io_slices(buffers))?;
            return advance_buffers(buffers, written);
        };

        let mut taken = 0;
        loop {
            match try_flush(&mut session, &self.socket) {
                Err(error) if error.kind() == io::ErrorKind::WouldBlock && taken > 0 => {
                    return Ok(taken);
                }
                flushed => flushed?,
            }
            if buffers.is_empty() {
                return Ok(taken);
            }
            let written = session.writer().write_vectored(&io_slices(buffers))?;
            taken += advance_buffers(buffers, written)?;
        }
    }

    /// Returns whether all written data has been passed to the socket.
    pub fn is_flushed(&self) -> bool {
        self.session().is_none_or(|session| !session.wants_write())
    }

    /// Shuts down the write side, after sending a TLS `close_notify` if applicable.
    ///
    /// # Errors
    /// Fails on a socket error.
    pub async fn shutdown(&self) -> io::Result<()> {
        if let Some(mut session) = self.session() {
            session.send_close_notify();
        }
        self.flush().await?;
        self.wait_for_gate().await;
        SockRef::from(&self.socket).shutdown(Shutdown::Write)
    }

    fn gate(&self) -> Option<&Gate> {
        self.gated.as_ref().map(|gated| &gated.gate)
    }

    /// Waits until the gate allows writes.
    async fn wait_for_gate(&self) {
        if let Some(gate) = self.gate().filter(|gate| gate.blocks_writes()) {
            // Boxed, so that the futures of client connections stay small.
            Box::pin(gate.writable()).await;
        }
    }

    fn session(&self) -> Option<MutexGuard<'_, Session>> {
        let lock = &self.tls.as_ref()?.session;
        // A panic aborts the process, so poisoning can be ignored.
        Some(lock.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

impl From<TcpStream> for Stream {
    fn from(socket: TcpStream) -> Stream {
        Stream {
            socket,
            tls: None,
            permit: None,
            gated: None,
            handshake_data: HandshakeData::default(),
        }
    }
}

/// The socket as the TLS session uses it, without encryption or the gate.
struct RawSocket<'a>(&'a TcpStream);

impl Read for RawSocket<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.0.try_read(buffer)
    }
}

impl Write for RawSocket<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.try_write(bytes)
    }

    fn write_vectored(&mut self, bytes: &[IoSlice<'_>]) -> io::Result<usize> {
        self.0.try_write_vectored(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Converts `WouldBlock` to success and propagates all other errors.
fn ignore_would_block<T>(result: io::Result<T>) -> io::Result<()> {
    match result {
        Err(error) if error.kind() != io::ErrorKind::WouldBlock => Err(error),
        Ok(_) | Err(_) => Ok(()),
    }
}

/// Writes the TLS session's buffered data to the socket.
fn try_flush(session: &mut Session, socket: &TcpStream) -> io::Result<()> {
    while session.wants_write() {
        if session.write_tls(&mut RawSocket(socket))? == 0 {
            return Err(io::ErrorKind::WriteZero.into());
        }
    }
    Ok(())
}

/// Returns the first buffers of the queue as slices for a vectored write.
fn io_slices(buffers: &VecDeque<Bytes>) -> Vec<IoSlice<'_>> {
    buffers.iter().take(MAX_IO_SLICES).map(|piece| IoSlice::new(piece)).collect()
}

fn advance_buffers(buffers: &mut VecDeque<Bytes>, written: usize) -> io::Result<u64> {
    if written == 0 {
        return Err(io::ErrorKind::WriteZero.into());
    }
    let mut left = written;
    while left > 0 {
        let first = buffers.front_mut().expect("wrote more bytes than were queued");
        if first.len() > left {
            first.advance(left);
            break;
        }
        left -= first.len();
        buffers.pop_front();
    }
    Ok(written as u64)
}
