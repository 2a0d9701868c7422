# Reads Surefire's XML reports. Prints each failed test with its stack trace and its output, and then
# one line with three numbers: the tests that passed, failed and were skipped.
#   awk -f scripts/test-results.awk raft/target/surefire-reports/TEST-*.xml

function attribute(name,    value) {
  match($0, " " name "=\"[^\"]*")
  value = substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3)
  gsub(/&quot;/, "\"", value)
  gsub(/&apos;/, "'", value)
  gsub(/&lt;/, "<", value)
  gsub(/&gt;/, ">", value)
  gsub(/&#10;/, " ", value)
  gsub(/&amp;/, "\\&", value)
  return value
}

FNR == 1 { quoted = failing = 0 }
!quoted && /^ *<testcase / { tests++; failing = 0; test = attribute("classname") " " attribute("name") }
!quoted && /^ *<skipped/ { skipped++ }
!quoted && /^ *<(failure|error)[ >\/]/ { failed++; failing = 1; print "\nFAILED " test }

# A test's own text may look like a report.
!quoted && sub(/^ *<[^<]*<!\[CDATA\[/, "") { quoted = 1 }
quoted {
  if (sub(/\]\]><\/[a-zA-Z-]*>$/, "")) quoted = 0
  gsub(/\]\]><!\[CDATA\[/, "")
  if (failing) print
}

END { print tests - failed - skipped, failed + 0, skipped + 0 }
