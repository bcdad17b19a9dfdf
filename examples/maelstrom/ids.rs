// Challenge 2: gives out identifiers from a counter. With the argument "named", each begins with the name of its node.
use std::io::BufRead;

/// Returns the text or the number in a field. A real node would use a library for JSON.
fn field<'a>(line: &'a str, name: &str) -> &'a str {
    let rest = line.split(&format!("\"{name}\":")).nth(1).unwrap_or("");
    rest.trim_start_matches('"').split(['"', ',', '}']).next().unwrap_or("")
}

fn main() {
    let named = std::env::args().any(|argument| argument == "named");
    for (count, line) in std::io::stdin().lock().lines().enumerate() {
        let line = line.unwrap();
        let (me, from, kind, number) = (field(&line, "dest"), field(&line, "src"), field(&line, "type"), field(&line, "msg_id"));
        let id = if named { format!("\"{me}-{count}\"") } else { count.to_string() };
        println!(r#"{{"src":"{me}","dest":"{from}","body":{{"type":"{kind}_ok","in_reply_to":{number},"id":{id}}}}}"#);
    }
}
