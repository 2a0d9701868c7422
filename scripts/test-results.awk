# Reads Surefire's XML reports. Prints each failed test with its stack trace and its output, and then
# one line with four numbers: the tests that passed, failed, were skipped, and belong to another sample.
# With -v list=skipped it prints only the skipped tests, and with -v list=left-out the classes that ran in part.
#   awk -f scripts/test-results.awk raft/target/surefire-reports/TEST-*.xml

function attribute(name,    value) {
  if (!match($0, " " name "=\"[^\"]*")) return ""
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
!quoted && /^ *<testcase / { tests++; failing = 0; class = attribute("classname"); tests_of[class]++; test = class " " attribute("name") }
# SlowTestSample gives this reason.
!quoted && /^ *<skipped message="left to sample [0-9]+"/ { left_out++; left_out_of[class]++; next }
!quoted && /^ *<skipped/ { skipped++; if (list == "skipped") print test ": " attribute("message") }
!quoted && !list && /^ *<(failure|error)[ >\/]/ { failed++; failing = 1; print "\nFAILED " test }

# A test's own text may look like a report.
!quoted && sub(/^ *<[^<]*<!\[CDATA\[/, "") { quoted = 1 }
quoted {
  if (sub(/\]\]><\/[a-zA-Z-]*>$/, "")) quoted = 0
  gsub(/\]\]><!\[CDATA\[/, "")
  if (failing) print
}

END {
  if (!list) print tests - failed - skipped - left_out, failed + 0, skipped + 0, left_out + 0
  if (list == "left-out") for (class in left_out_of) printf "%4d of %4d  %s\n", left_out_of[class], tests_of[class], class
}
