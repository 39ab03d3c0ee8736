//! The status page, which shows the progress or the failure of the build in place of the lab.
//!
//! Its script and style sheet are separate files, because `zablab up` serves the page of a failed
//! build under a content security policy that forbids inline code.

use std::fs;
use std::path::{Path, PathBuf};

use crate::progress::{Progress, State, Status, Step};
use crate::shell::{Result, at};

/// The names and contents of the page's files.
pub fn status_page_files(progress: &Progress) -> [(&'static str, String); 3] {
    [
        ("index.html", include_str!("status.html").replace("{main}", &render(progress))),
        ("status.css", include_str!("status.css").into()),
        ("status.js", include_str!("status.js").into()),
    ]
}

/// Writes the page into `directory`, and returns that directory.
pub fn write(progress: &Progress, directory: &Path) -> Result<PathBuf> {
    fs::create_dir_all(directory).map_err(at(directory))?;
    for (name, text) in status_page_files(progress) {
        fs::write(directory.join(name), text).map_err(at(directory))?;
    }
    Ok(directory.to_owned())
}

fn render(progress: &Progress) -> String {
    let statuses = progress.statuses();
    let steps: String = statuses.iter().map(|(step, status)| render_step(*step, status)).collect();
    if let Some((_, failed)) = statuses.iter().find(|(_, status)| status.state == State::Failed) {
        let title = bilingual_html("The build failed", "构建失败");
        let advice = bilingual_html(
            "Fix the error below, press Ctrl-C in the terminal and run the command again.",
            "请修复下面的错误，在终端按 Ctrl-C，然后重新运行命令。",
        );
        let log = escape(failed.log.trim());
        return format!("<h1>{title}</h1><p>{advice}</p><ol>{steps}</ol><pre>{log}</pre>");
    }

    let title = bilingual_html("Building the lab", "正在构建实验室");
    let advice = bilingual_html(
        "The first build takes a few minutes. The lab then opens here automatically.",
        "首次构建需要几分钟，完成后会自动打开。",
    );
    let seconds = progress.elapsed().as_secs();
    let time = format!("{}:{:02}", seconds / 60, seconds % 60);
    format!("<h1>{title}<time>{time}</time></h1><p>{advice}</p><ol>{steps}</ol>")
}

fn render_step(step: Step, status: &Status) -> String {
    let name = match step {
        Step::Packages => bilingual_html("Install npm packages", "安装 npm 依赖"),
        Step::Bindgen => bilingual_html("Compile wasm-bindgen", "编译 wasm-bindgen"),
        Step::Modules => bilingual_html("Compile the simulator", "编译模拟器"),
        Step::Bundle => bilingual_html("Bundle the page", "打包页面"),
    };
    let (class, detail) = match status.state {
        State::Waiting => ("waiting", bilingual_html("waiting", "等待中")),
        State::Running => match status.activity.strip_prefix("Compiling ") {
            Some(package) => ("running", format!("<code>{}</code>", escape(package))),
            None => ("running", bilingual_html("running", "进行中")),
        },
        State::Done => ("done", bilingual_html("done", "完成")),
        State::Failed => ("failed", bilingual_html("failed", "失败")),
    };
    format!("<li class=\"{class}\">{name}<small>{detail}</small></li>")
}

/// Both translations. The style sheet shows only the user's language.
fn bilingual_html(english: &str, chinese: &str) -> String {
    format!("<span lang=\"en\">{english}</span><span lang=\"zh-CN\">{chinese}</span>")
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;")
}
