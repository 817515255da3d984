# Sourced by the other scripts: finds a JDK (21 or newer) and builds the jar if it is outdated.
# Needs bash and coreutils, and Maven for a build.

# Prints the major version of the JDK in directory $1; fails if there is none.
jdk_major() {
  [ -x "$1/bin/java" ] && [ -x "$1/bin/javac" ] || return 1
  local line version=
  if [ -r "$1/release" ]; then
    while IFS= read -r line; do
      case $line in JAVA_VERSION=*) version=${line#JAVA_VERSION=} ;; esac
    done < "$1/release"
  else
    version=$("$1/bin/javac" -version 2>&1) && version=${version#javac }
  fi
  version=${version//\"/}
  version=${version%%[.-]*}
  case $version in '' | *[!0-9]*) return 1 ;; esac
  printf '%s\n' "$version"
}

# Sets JAVA_HOME to a JDK that is new enough: $JAVA_HOME, the one on PATH, or the newest one in the
# usual directories.
find_jdk() {
  local candidate major best='' best_major=0 found
  if [ -n "${JAVA_HOME:-}" ] && major=$(jdk_major "$JAVA_HOME") && [ "$major" -ge 21 ]; then
    return 0
  fi
  if found=$(command -v javac) && found=$(readlink -f "$found"); then
    candidate=${found%/bin/javac}
    if major=$(jdk_major "$candidate") && [ "$major" -ge 21 ]; then
      JAVA_HOME=$candidate
      return 0
    fi
  fi
  for candidate in /usr/lib/jvm/* /Library/Java/JavaVirtualMachines/*/Contents/Home \
    "${SDKMAN_DIR:-$HOME/.sdkman}"/candidates/java/* "$HOME"/.jdks/* /opt/java/* /opt/jdk*; do
    if major=$(jdk_major "$candidate") && [ "$major" -ge 21 ] && [ "$major" -gt "$best_major" ]; then
      best=$candidate best_major=$major
    fi
  done
  if [ -z "$best" ]; then
    echo "usher: cannot find JDK 21 or newer; install one, or set JAVA_HOME." >&2
    return 1
  fi
  JAVA_HOME=$best
}

# True if the jar (or TESTS_JAR, if set) is missing or older than its sources.
jar_is_stale() {
  is_stale "$JAR" "$HOME_DIR/src/main" "$HOME_DIR/conf/venues" && return 0
  [ -n "${TESTS_JAR:-}" ] && is_stale "$TESTS_JAR" "$HOME_DIR/src/main" "$HOME_DIR/src/test/java"
}

# True if the jar $1 is missing, or a file in the following directories is newer than the jar and its
# last check. The last check is the time of $1.checked, because the JVM rejects an AOT cache if the
# modification time of its jar has changed.
is_stale() {
  local jar=$1 built=$1 dir
  [ -f "$jar" ] || return 0
  [ -d "$HOME_DIR/src/main" ] || return 1
  [ "$jar.checked" -nt "$jar" ] && built=$jar.checked
  [ "$HOME_DIR/pom.xml" -nt "$built" ] && return 0
  [ "$HOME_DIR/conf/usher.conf" -nt "$built" ] && return 0
  shift
  for dir; do
    newer_in "$dir" "$built" && return 0
  done
  return 1
}

# True if a file or directory under $1 is newer than the file $2. Directories change on removals.
newer_in() {
  local entry
  [ "$1" -nt "$2" ] && return 0
  for entry in "$1"/*; do
    if [ -d "$entry" ]; then
      newer_in "$entry" "$2" && return 0
    elif [ "$entry" -nt "$2" ]; then
      return 0
    fi
  done
  return 1
}

# Builds the jar, and TESTS_JAR if set, if they are outdated.
ensure_jar() {
  jar_is_stale || return 0
  if ! command -v mvn > /dev/null; then
    echo "usher: cannot build $JAR without Maven; install Maven 3.8 or newer." >&2
    return 1
  fi
  with_build_lock build_jar
}

build_jar() {
  local skip=-Dmaven.test.skip=true log=$HOME_DIR/target/build.log
  jar_is_stale || return 0
  # -DskipTests compiles them and runs none.
  [ -n "${TESTS_JAR:-}" ] && skip=-DskipTests
  echo "usher: building $JAR" >&2
  if ! (set -o pipefail && maven "$skip" package 2>&1 | tee "$log" | show_steps >&2); then
    tail -n 40 "$log" >&2
    echo "usher: build failed; all of Maven's messages are in $log" >&2
    return 1
  fi
  touch "$JAR.checked" ${TESTS_JAR:+"$TESTS_JAR.checked"}
}

maven() {
  # The build itself runs java from PATH.
  (cd "$HOME_DIR" && PATH=$JAVA_HOME/bin:$PATH JAVA_HOME=$JAVA_HOME mvn -B "$@")
}

# Reads Maven's output, and prints a line when a step begins, with the time since the start.
show_steps() {
  local line step downloads=0
  # This is a subshell.
  SECONDS=0
  while IFS= read -r line; do
    case $line in
      *'Downloaded from'*)
        ((++downloads % 200 == 1)) || continue
        step="downloading libraries (file $downloads)"
        ;;
      *' --- protobuf'*) step='1/4 generating code from the protos' ;;
      *'(default-compile) @'*) step='2/4 compiling, the longest step' ;;
      *'(chat-model) @'*) step='3/4 training the assistant' ;;
      *'(pack) @'*) step='4/4 packing the jar' ;;
      *'BUILD SUCCESS'*) step='built' ;;
      *) continue ;;
    esac
    printf 'usher: %2d:%02d %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$step"
  done
}

# Makes the nodes' start-up cache, which needs JDK 25. The build deletes it when the jar changes.
ensure_cache() {
  [ ! -f "$HOME_DIR/target/usher.aot" ] && [ "$(jdk_major "$JAVA_HOME")" -ge 25 ] || return 0
  with_build_lock build_cache
}

build_cache() {
  local cache=$HOME_DIR/target/usher.aot log=$HOME_DIR/target/training-run.log
  [ -f "$cache" ] && return 0
  echo "usher: playing a sale to make the nodes' start-up cache, once for each build" >&2
  "$JAVA_HOME/bin/java" "@$HOME_DIR/conf/jvm.options" "-XX:AOTCacheOutput=$cache" -jar "$JAR" train > "$log" 2>&1 ||
    echo "usher: no cache was made, so nodes start more slowly; see $log" >&2
}

# Runs the function $1. Scripts that do so at the same time wait for each other.
with_build_lock() {
  local lock=$HOME_DIR/target/.build-lock owner rc=0
  mkdir -p "$HOME_DIR/target" || return 1
  # mkdir is atomic. Takes over the lock of a script that was killed.
  until mkdir "$lock" 2> /dev/null; do
    owner=$(cat "$lock/pid" 2> /dev/null)
    if [ -n "$owner" ] && ! kill -0 "$owner" 2> /dev/null; then
      rm -rf "$lock"
    else
      echo "usher: waiting for another build of $JAR" >&2
      sleep 2
    fi
  done
  echo $$ > "$lock/pid"
  trap 'rm -rf "$lock"' EXIT
  "$1" || rc=$?
  rm -rf "$lock"
  trap - EXIT
  return "$rc"
}
