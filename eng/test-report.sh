# shellcheck shell=bash
# Functions that report the progress and the results of 'dotnet test'. ./test sources this file.
# It must work with Bash 3.2 and the tools of macOS.

# Reads the output of 'dotnet test' with normal verbosity. Replaces the line of each passed test with a count every ten seconds.
show_progress() {
    local line passed=0 failed=0 started=$SECONDS shown=$SECONDS
    while IFS= read -r line; do
        case $line in
            "  Passed "*) passed=$((passed + 1)) ;;
            "  Failed "*)
                failed=$((failed + 1))
                printf '%s\n' "$line"
                ;;
            # The runner repeats each failure, and ./test lists the skipped tests at the end.
            "[xUnit.net "*"Cleanup Failure"* | "[xUnit.net "*Catastrophic*) printf '%s\n' "$line" ;;
            "" | "[xUnit.net "* | "  Skipped "* | "Test run for "* | "A total of "* | "Results File: "*) ;;
            *) printf '%s\n' "$line" ;;
        esac
        if [ $((SECONDS - shown)) -ge 10 ]; then
            shown=$SECONDS
            echo "  $((shown - started)) s: $passed passed and $failed failed so far"
        fi
    done
}

# Prints the sum of a counter, such as "passed", in the result files of a folder.
count_tests() {
    local folder=$1 counter=$2
    cat "$folder"/*.trx 2>/dev/null | awk -v name=" $counter=\"" '
        /<Counters / && (start = index($0, name)) { sum += substr($0, start + length(name)) }
        END { print sum + 0 }'
}

# Prints the ten classes whose tests took longest, from the result files of a folder. Classes run in parallel, so the times overlap.
list_slowest_classes() {
    cat "$1"/*.trx 2>/dev/null | awk '
        function attribute(name) { return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : "" }
        function second_of_day(timestamp, time) { split(substr(timestamp, 12, 12), time, ":"); return time[1] * 3600 + time[2] * 60 + time[3] }
        /<UnitTestResult / {
            class = attribute("testName")
            sub(/\(.*/, "", class)
            sub(/\.[^.]*$/, "", class)
            sub(/^ProductPlatform\./, "", class)
            # The attribute "duration" lacks the time of InitializeAsync and DisposeAsync.
            seconds[class] += (second_of_day(attribute("endTime")) - second_of_day(attribute("startTime")) + 86400) % 86400
        }
        END { for (class in seconds) printf "%6d s  %s\n", seconds[class] + 0.5, class }' | sort -rn | sed -n 1,10p
}

# Prints the reasons for which tests were skipped, from the result files of a folder.
list_skip_reasons() {
    sed -n 's/.*<Message>\(This test needs [^<]*\).*/\1/p' "$1"/*.trx | sort | uniq -c
    # A test with Skip has its own reason, so its name is shown.
    awk '
        /<UnitTestResult / { name = /outcome="NotExecuted"/ && match($0, /testName="[^"]*/) ? substr($0, RSTART + 10, RLENGTH - 10) : "" }
        /<Message>This test needs / { name = "" }
        name != "" && /<\/UnitTestResult>|<UnitTestResult .*\/>/ { print "        " name; name = "" }' "$1"/*.trx
}
