//! End-to-end tests of the `zablab` binary, with real processes, sockets and disks.
//!
//! `cargo xtask test process` runs them. Tests that need Java or a third-party client belong in
//! [`interop`], which is a separate layer. Protocol scenarios are simulator scripts instead.

mod bench;
mod certificates;
mod client_security;
mod configuration;
mod console;
mod container;
mod control;
mod defaults;
mod descriptor_limits;
mod directories;
mod disk_faults;
mod disk_space;
mod divergence;
mod explore;
mod failing_calls;
mod faults;
mod hard_links;
mod interop;
mod live;
mod logging;
mod monitoring;
mod operator;
mod outcomes;
mod overload;
mod peers;
mod preflight;
mod queued_reads;
mod reconfig;
mod recovery;
mod released;
mod shell;
mod surroundings;
mod temporary;
mod tls;
mod upgrade;
mod watch;
