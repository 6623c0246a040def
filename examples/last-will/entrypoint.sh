#!/bin/sh
# A container entry point that outlives the JVM, so that the library's witness can close its sessions.
# With TLS or required authentication, wait for 5 seconds instead of 1.
java -jar app.jar & child=$!
trap 'kill $child' TERM INT
wait $child; status=$?
while kill -0 $child 2>/dev/null; do wait $child; status=$?; done
sleep 1
exit $status
