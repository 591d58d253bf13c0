# Reads XML reports of Surefire and Failsafe. Prints a line for each test that has failed or was skipped, and adds the
# time of each class to the file in the variable "classes". The variable "step" is the title of the step. The
# tests whose names match MAY_SKIP in the environment may be skipped.

function attribute(name,    value) {
  if (!match($0, " " name "=\"[^\"]*\"")) {
    return ""
  }
  value = substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4)
  gsub(/(&#10;| )+/, " ", value)
  gsub(/&quot;/, "\"", value)
  gsub(/&apos;/, "'", value)
  gsub(/&lt;/, "<", value)
  gsub(/&gt;/, ">", value)
  return value
}

/^<testsuite / {
  class = attribute("name")
  printf "%5.0f s  %s\n", attribute("time"), class >>classes
  # A class that skips itself as a whole, for lack of a program or a right.
  if (attribute("tests") == "0") {
    print step ": " class ": has run no test"
  }
}

/^  <testcase / {
  test = attribute("name")
}

/^    <(failure|error)[ >\/]/ {
  print step ": " class "#" test ": " attribute("type") ": " substr(attribute("message"), 1, 300)
}

/^    <skipped[ >\/]/ && !("MAY_SKIP" in ENVIRON && class "#" test ~ ENVIRON["MAY_SKIP"]) {
  print step ": " class "#" test ": skipped, but in CI every test must run. " attribute("message")
}
