//! Converts a stored run that depends on a deleted protocol rule to the current revision.
//!
//! Revisions 1 to 3 had rules for differing member lists and damaged logs that ZooKeeper lacks, and
//! revisions 1 to 4 had rules for `reconfig`. A run that used one cannot be replayed, so its
//! actions are performed again on today's protocol. So are those of a run that met a fault which
//! has been corrected in revision 4. All other runs keep their revision. The README in this
//! directory lists the situations.

pub(crate) mod corrections;
pub(crate) mod corrections_since_0_3;
mod corrections_since_0_4;
pub(crate) mod corrections_since_0_5;
pub(crate) mod deleted_rules;
mod joiners;
pub(super) mod player;
mod retime;

use zablab_core::config::Revision;

use self::corrections::{CorrectionDetector, is_uncorrected};
use self::deleted_rules::Evidence;
use self::player::{Player, Visit, walk};
use self::retime::retime;
use crate::formats::zlab::moves::Move;
use crate::formats::zlab::run::RecordedRun;
use crate::runs::runner::{CompletedRun, LenientRun, play_leniently};
use crate::script::syntax::ast::{Command, Given, Line, Script};
use crate::script::{Action, Failure};
use crate::simulation::timeline::{BranchId, Timeline};

/// The message for a run that has been converted.
pub const NOTICE: &str = "this run meets behavior that has changed since an earlier release; it was \
                          rerun on today's protocol, and may end differently";

/// A script that has been rerun on the current revision.
#[derive(Debug)]
pub struct ConvertedScript {
    /// The script without its output blocks. Each wait that timed out has a fixed duration.
    pub script: Script,
    /// The whole run.
    pub played: CompletedRun,
    /// The numbers of the lines that no longer hold, with the reasons.
    pub failures: Vec<(u32, Failure)>,
}

/// Returns a run with the same settings, actions and branches on the current revision, if `run`
/// depends on a deleted rule or on corrected behavior. Returns `None` for any other run, including
/// an invalid one.
pub fn convert_run(run: &RecordedRun) -> Option<RecordedRun> {
    let may_use_deleted_rule = may_depend_on_deleted_rule(&run.given, run.actions());
    if !may_use_deleted_rule && !has_current_rules(&run.given) {
        return None;
    }

    let found = examine(run).ok()?;
    let is_affected = may_use_deleted_rule && depends_on_deleted_rule(run, &found)
        || depends_on_correction(run, &found);
    if !is_affected {
        return None;
    }
    retime(run, on_latest_revision(&run.given)).ok()
}

/// Returns whether [`convert_run`] may convert a run although it replays with its stored hash. For
/// any other run, a caller saves time by trying the replay first.
pub(crate) fn may_convert_despite_hash(run: &RecordedRun) -> bool {
    let is_older = is_uncorrected(&run.core)
        || corrections_since_0_3::is_uncorrected(&run.core)
        || corrections_since_0_5::is_uncorrected(&run.core);
    may_depend_on_deleted_rule(&run.given, run.actions())
        || has_current_rules(&run.given) && is_older && has_unhashed_moves(run)
}

fn has_unhashed_moves(run: &RecordedRun) -> bool {
    !matches!(&run.branches[..], [only] if only.units() == run.cursor.position)
}

fn depends_on_deleted_rule(run: &RecordedRun, found: &Findings) -> bool {
    let Places { up_to_cursor, elsewhere } = found.deleted;
    match (found.is_same, up_to_cursor) {
        // No earlier release can have written this trace.
        (true, Evidence::Certain) => false,
        // Today's runs have this revision too, so a mere difference in timing is tolerated.
        (true, _) if has_current_rules(&run.given) => elsewhere == Evidence::Certain,
        (true, _) => elsewhere > Evidence::None,
        // The hash alone proves nothing: other corrections have changed traces, too.
        (false, _) => up_to_cursor.max(elsewhere) > Evidence::None,
    }
}

/// Today's runs meet the same situations, so the run must also show that it is an older one.
fn depends_on_correction(run: &RecordedRun, found: &Findings) -> bool {
    let Places { up_to_cursor, elsewhere } = found.corrected;
    if !found.is_same {
        return up_to_cursor > Evidence::None;
    }
    if found.has_altered_action {
        return up_to_cursor.max(elsewhere) > Evidence::None;
    }
    if corrections_since_0_5::is_uncorrected(&run.core) {
        return found.corrected_since_0_5.elsewhere == Evidence::Certain;
    }
    if corrections_since_0_3::is_uncorrected(&run.core) {
        return found.corrected_since_0_3.elsewhere == Evidence::Certain;
    }
    is_uncorrected(&run.core) && elsewhere == Evidence::Certain
}

/// Reruns a script on the current revision, if it depends on a deleted rule or on corrected
/// behavior. Returns `None` for any other script, including an invalid one.
pub fn convert_script(script: &Script) -> Option<ConvertedScript> {
    convert_script_with_deleted_rule(script).or_else(|| convert_script_with_correction(script))
}

/// Plays a script to its end, if a line fails after the run has met corrected behavior. A script
/// has neither a hash nor a version, so only such a failure suggests that it is an older one.
pub(crate) fn convert_script_with_correction(script: &Script) -> Option<ConvertedScript> {
    if !has_current_rules(&script.givens()) {
        return None;
    }

    let rerun = play_leniently(script).ok()?;
    // A violation is a result of the run, and not a line that was written for another release.
    let (first_failure, _) =
        rerun.failures.iter().find(|it| !matches!(it.1, Failure::Broken(_)))?;
    let lines = rerun.script.lines.iter().filter(|line| line.number <= *first_failure);
    let beginning = Script { lines: lines.cloned().collect() };
    let moves = play_leniently(&beginning).ok()?.played.moves;
    if examine_moves(script.givens(), moves)?.corrected.up_to_cursor != Evidence::Certain {
        return None;
    }

    let LenientRun { script, played, failures } = rerun;
    Some(ConvertedScript { script, played, failures })
}

/// Reruns a script on the current revision, if it depends on a deleted rule.
pub(crate) fn convert_script_with_deleted_rule(script: &Script) -> Option<ConvertedScript> {
    let given = script.givens();
    let mut actions = Vec::new();
    let mut has_checks = false;
    for line in &script.lines {
        has_checks |= line.expected.is_some();
        match &line.command {
            Command::Act(action) => actions.push(action.clone()),
            Command::Expect(_) | Command::ExpectViolation(_) => has_checks = true,
            _ => {}
        }
    }

    let edits_list = actions.iter().any(|action| matches!(action, Action::ZooCfg(..)));
    if !may_depend_on_deleted_rule(&given, actions.into_iter()) {
        return None;
    }

    let LenientRun { played, failures, .. } = play_leniently(script).ok()?;
    let may_be_new = has_current_rules(&given);
    let is_confirmed = has_checks && failures.is_empty();

    // A script has no hash, but its own checks show whether a rule made a difference. An edited
    // list nearly always does, also on a server that has no peer to report it.
    match examine_moves(given, played.moves)?.deleted.up_to_cursor {
        Evidence::None => return None,
        Evidence::Possible if may_be_new => return None,
        Evidence::Certain if may_be_new && is_confirmed => return None,
        Evidence::Possible if !edits_list && is_confirmed => return None,
        Evidence::Possible | Evidence::Certain => {}
    }

    let latest = Command::Given(Given::Revision(Revision::LATEST));
    let others =
        script.lines.iter().filter(|it| !matches!(it.command, Command::Given(Given::Revision(_))));
    let lines = std::iter::once(Line { number: 1, command: latest, expected: None })
        .chain(others.map(|line| Line { expected: None, ..line.clone() }));
    let LenientRun { script, played, failures } =
        play_leniently(&Script { lines: lines.collect() }).ok()?;
    Some(ConvertedScript { script, played, failures })
}

/// Returns whether the simulated branches of a recording may depend on a deleted rule or on
/// corrected behavior. They have been replayed into `timeline`.
pub(crate) fn has_affected_branches(run: &RecordedRun, timeline: &Timeline) -> bool {
    let revision = timeline.origin().revision();
    if may_depend_on_deleted_rule(&[Given::Revision(revision)], run.actions()) {
        return true;
    }

    let meets_correction = |branch: BranchId| {
        let mut detector = CorrectionDetector::default();
        let mut since_0_3 = corrections_since_0_3::Detector::default();
        let mut since_0_5 = Evidence::None;
        timeline.replay(branch, 0, usize::MAX, |world, _, events| {
            since_0_5 = since_0_5.max(corrections_since_0_5::observe(world));
            detector.observe(events);
            since_0_3.observe(world, events);
        });
        detector.has_found() || since_0_3.has_found() || since_0_5 > Evidence::None
    };
    revision.matches_zookeeper() && meets_correction(BranchId(run.cursor.branch))
}

/// Returns false if no deleted rule can apply, so that most runs are replayed only once.
fn may_depend_on_deleted_rule(given: &[Given], mut actions: impl Iterator<Item = Action>) -> bool {
    if given.contains(&Given::Reconfig(true)) {
        return true;
    }
    let is_relevant = |action: Action| {
        matches!(
            action,
            Action::ZooCfg(..)
                | Action::Myid(..)
                | Action::LoseSectors(..)
                | Action::FailDisk(..)
                | Action::FillDisk(..)
                | Action::FlipByte(..)
        )
    };
    !has_current_rules(given)
        && (given.iter().any(|it| matches!(it, Given::Joining(_) | Given::Group(..)))
            || actions.any(is_relevant))
}

/// Returns whether the run is of revision 4 or later, which has lost only two rules for `reconfig`.
fn has_current_rules(given: &[Given]) -> bool {
    let revision = given.iter().rev().find_map(|given| match given {
        Given::Revision(revision) => Some(*revision),
        _ => None,
    });
    revision.is_some_and(Revision::matches_zookeeper)
}

fn on_latest_revision(given: &[Given]) -> Vec<Given> {
    let others = given.iter().filter(|given| !matches!(given, Given::Revision(_)));
    std::iter::once(Given::Revision(Revision::LATEST)).chain(others.cloned()).collect()
}

/// What a replay on the run's own revision shows. The stored hash ends at the cursor.
#[derive(Default)]
struct Findings {
    /// Whether the trace has the stored hash.
    is_same: bool,
    /// Whether an action could not be executed as it was stored.
    has_altered_action: bool,
    deleted: Places,
    corrected: Places,
    /// The part of `corrected` that release 0.3.0 had too.
    corrected_since_0_3: Places,
    /// The part of that which release 0.5.0 had too.
    corrected_since_0_5: Places,
}

/// The strongest evidence in each part of a run.
#[derive(Clone, Copy, Default)]
struct Places {
    up_to_cursor: Evidence,
    /// The evidence after the cursor and on other branches.
    elsewhere: Evidence,
}

impl Places {
    fn add(&mut self, evidence: Evidence, is_hashed: bool) {
        let total = if is_hashed { &mut self.up_to_cursor } else { &mut self.elsewhere };
        *total = evidence.max(*total);
    }
}

/// Examines the moves of a script.
fn examine_moves(given: Vec<Given>, moves: Vec<Move>) -> Option<Findings> {
    examine(&RecordedRun::of_moves(given, moves, 0)).ok()
}

fn examine(run: &RecordedRun) -> Result<Findings, Failure> {
    // The number of positions of each branch that lead to the cursor.
    let mut hashed = vec![0; run.branches.len()];
    let mut place = Some(run.cursor);
    while let Some((at, branch)) = place.and_then(|at| Some((at, run.branches.get(at.branch)?))) {
        hashed[at.branch] = at.position;
        place = branch.from.filter(|from| from.branch < at.branch);
    }

    let mut found = Findings::default();
    let mut hashed = hashed.into_iter();
    let mut left = 0;
    walk(run, &Player::new(&run.given, run)?, |player, visit| {
        match visit {
            Visit::Branch => left = hashed.next().unwrap_or(0),
            Visit::Unit(_, unit) => {
                player.play(unit)?;
                found.deleted.add(std::mem::take(&mut player.observer.evidence), left > 0);
                found.corrected.add(std::mem::take(&mut player.observer.corrected), left > 0);
                let since_0_3 = std::mem::take(&mut player.observer.corrected_since_0_3);
                found.corrected_since_0_3.add(since_0_3, left > 0);
                let since_0_5 = std::mem::take(&mut player.observer.corrected_since_0_5);
                found.corrected_since_0_5.add(since_0_5, left > 0);
                found.has_altered_action |= player.observer.has_altered_action;
                left = left.saturating_sub(1);
            }
            Visit::Place(place) if place == run.cursor => {
                found.is_same = player.observer.hash.value() == run.hash;
            }
            Visit::Place(_) => {}
        }
        Ok(())
    })?;
    Ok(found)
}
