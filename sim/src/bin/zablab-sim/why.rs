//! `zablab-sim why`: prints how a run has gone wrong, and which of its actions that took.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use serde_json::{Value, json};
use zablab_sim::frames::EndingFrame;
use zablab_sim::lab::transcript::Names;
use zablab_sim::why::{self, Explanation, HarmChoice, Phrase, Suspect, Verdict};

use crate::english::English;
use crate::input;
use crate::narrate::print_section;

/// Arguments of `why`.
#[derive(Debug, Args)]
pub(crate) struct Options {
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
    /// Explain the run's Nth harm. The first is the worst, and the output numbers the others.
    #[arg(long, value_name = "N")]
    harm: Option<usize>,
    /// Also print an outage's stages, the faults that made no difference, how the other harms came
    /// about, and what became of each client.
    #[arg(long)]
    details: bool,
    /// A script, a `.zlab` file, or a file that contains a link.
    file: PathBuf,
}

/// The suspects that are not causes, with their JSON field and their heading, if printed.
const OTHERS: [(Verdict, &str, Option<&str>); 3] = [
    (Verdict::Precondition, "preconditions", None),
    (Verdict::Irrelevant, "irrelevant", Some("why.irrelevant")),
    (Verdict::Unknown, "unknown", Some("why.unknown")),
];

/// Runs the `why` command. Returns an error if the file cannot be read or run.
pub(crate) fn main(options: &Options) -> Result<ExitCode, String> {
    let describe_error = |error| format!("{}: {error}", options.file.display());
    let source = input::read_source(&options.file).map_err(describe_error)?;
    let choice = options.harm.map_or(HarmChoice::Worst, HarmChoice::Number);
    let explanation =
        why::explain_harm(source, choice).map_err(|error| describe_error(error.to_string()))?;
    let english = English::new(Names::new(explanation.clients.clone(), explanation.is_paxos));
    let report =
        Report { explanation: &explanation, english: &english, has_details: options.details };
    if options.json {
        print_line!("{}", report.json());
    } else {
        report.print();
    }
    Ok(ExitCode::SUCCESS)
}

struct Report<'a> {
    explanation: &'a Explanation,
    english: &'a English,
    has_details: bool,
}

impl Report<'_> {
    fn print(&self) {
        let clients = self.english.wrap("why.clients", &[]);
        let Some(ending) = &self.explanation.ending else {
            print_line!("Nothing has gone wrong at the end of this run.");
            return print_section(&clients, &self.fates());
        };

        self.print_harm(ending);
        self.print_causes();
        if self.has_details {
            self.print_other_suspects();
            let stages = self.english.ending(ending).stages;
            print_section(&self.english.wrap("why.stages", &[]), &stages);
        }
        print_section(&self.english.wrap("why.harms", &[]), &self.other_harms(ending));
        if self.has_details {
            print_section(&clients, &self.fates());
        } else if !ending.stages.is_empty() {
            print_line!("\n--details lists the stages of this outage.");
        }
    }

    fn print_harm(&self, ending: &EndingFrame) {
        let text = self.english.ending(ending);
        print_line!("{}", format!("{}\n{}", text.harm, text.mechanism).trim_end());
        print_line!("{}.", self.english.period(ending));
        for departure in &ending.departures {
            print_line!("{}", self.english.departure(*departure));
        }
    }

    fn print_causes(&self) {
        if self.causes().next().is_none() {
            for sentence in self.sentences(&self.explanation.summary) {
                print_line!("\n{sentence}");
            }
        }

        // Several causes can break the same assumption.
        let mut stated = Vec::new();
        for cause in self.causes() {
            if let Some(heading) = &cause.heading {
                print_line!("\n{}", self.english.phrase(heading));
            }
            print_line!("  - {}", self.located(cause));
            for detail in self.details(cause) {
                if !stated.contains(&detail) {
                    print_line!("    {detail}");
                    stated.push(detail);
                }
            }
        }
        for caveat in self.sentences(&self.explanation.caveats) {
            print_line!("\n{caveat}");
        }
    }

    fn print_other_suspects(&self) {
        for (verdict, _, heading) in OTHERS {
            let texts: Vec<String> =
                self.with_verdict(verdict).map(|it| self.located(it)).collect();
            if let Some(key) = heading
                && !texts.is_empty()
            {
                print_line!("\n{}", self.english.wrap(key, &[("actions", &texts.join("; "))]));
            }
        }
    }

    /// Returns the lines that list the harms besides the explained one, in the order of time.
    fn other_harms(&self, explained: &EndingFrame) -> Vec<String> {
        let mut harms: Vec<_> = (1..).zip(&self.explanation.harms).collect();
        harms.retain(|(_, harm)| *harm != explained);
        if !self.has_details {
            // A server that has halted is a harm, but may also be part of the explanation.
            let stated = self.english.caption(&explained.mechanism);
            harms.retain(|(_, harm)| !stated.contains(&self.english.statement(&harm.harm)));
        }
        harms.sort_by_key(|(_, harm)| harm.from_us);

        let mut lines = Vec::new();
        for (number, harm) in harms {
            let text = self.english.ending(harm);
            let period = self.english.period(harm);
            lines.push(format!("{period} (--harm {number}): {}", text.harm));
            if self.has_details && !text.mechanism.is_empty() {
                lines.push(format!("  {}", text.mechanism));
            }
        }
        lines
    }

    fn causes(&self) -> impl Iterator<Item = &Suspect> {
        self.explanation.suspects.iter().filter(|suspect| suspect.verdict.is_cause())
    }

    fn with_verdict(&self, verdict: Verdict) -> impl Iterator<Item = &Suspect> {
        self.explanation.suspects.iter().filter(move |suspect| suspect.verdict == verdict)
    }

    fn sentences(&self, phrases: &[Phrase]) -> Vec<String> {
        phrases.iter().map(|phrase| self.english.phrase(phrase)).collect()
    }

    /// Returns what a cause did, what made it possible, and which assumption it breaks.
    fn details(&self, cause: &Suspect) -> Vec<String> {
        let mut details = Vec::from_iter(self.english.bug(&cause.phrase));
        details.extend(self.sentences(&cause.effects));
        if !cause.enablers.is_empty() {
            let actions = self.sentences(&cause.enablers).join("; ");
            details.push(self.english.wrap("why.enablers", &[("actions", &actions)]));
        }
        details.extend(self.sentences(cause.assumption.as_slice()));
        details
    }

    /// Returns a suspect's description with its place in the run.
    fn located(&self, suspect: &Suspect) -> String {
        let text = self.english.phrase(&suspect.phrase);
        match (suspect.line, suspect.at_us) {
            (Some(line), _) => format!("{text} (line {line})"),
            (None, Some(us)) => {
                format!("{text} (at {}.{:02} s)", us / 1_000_000, us / 10_000 % 100)
            }
            (None, None) => text,
        }
    }

    fn fates(&self) -> Vec<String> {
        self.explanation.client_fates.iter().map(|fate| self.english.fate(fate)).collect()
    }

    fn json(&self) -> Value {
        let ending = self.explanation.ending.as_ref().map(|it| self.english.ending(it).json());
        let cause_json = |cause: &Suspect| {
            let mut value = self.suspect_json(cause);
            value["needed"] = (cause.verdict == Verdict::Needed).into();
            value["breaks_assumption"] = cause.assumption.is_some().into();
            value["details"] = self.details(cause).into();
            value
        };
        let mut causes: Vec<&Suspect> = self.causes().collect();
        causes.sort_by_key(|it| it.assumption.is_none());

        let harms = self.explanation.harms.iter().map(|it| self.english.ending(it).json());
        let mut result = json!({
            "ending": ending,
            "harms": harms.collect::<Value>(),
            "clients": self.fates(),
            "summary": self.sentences(&self.explanation.summary).join(" "),
            "causes": causes.into_iter().map(cause_json).collect::<Value>(),
            "caveats": self.sentences(&self.explanation.caveats),
        });
        for (verdict, field, _) in OTHERS {
            result[field] = self.with_verdict(verdict).map(|it| self.suspect_json(it)).collect();
        }
        result
    }

    fn suspect_json(&self, suspect: &Suspect) -> Value {
        let mut value = json!({ "text": self.english.phrase(&suspect.phrase) });
        if let Some(line) = suspect.line {
            value["line"] = line.into();
        }
        if let Some(us) = suspect.at_us {
            value["ms"] = (us / 1000).into();
        }
        value
    }
}
