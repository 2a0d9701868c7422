# Writes each Java class and the pom.xml of Markdown pages into the working directory.
/^```(java|xml)$/ { inside = 1; text = ""; file = ""; next }
/^```$/ { if (inside && file != "") printf "%s", text > file; inside = 0 }
inside {
  text = text $0 "\n"
  if (/^<project/) file = "pom.xml"
  if (sub(/^(public )?(final )?class /, "")) file = $1 ".java"
}
