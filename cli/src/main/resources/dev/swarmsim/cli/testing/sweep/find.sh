#!/bin/sh
# find in a trial. By itself, it would silently skip a starting point that is a link only in the copy.
read -r find <"$0.program"
follow=
for path; do
  case $path in -[EP]) ;; -* | '(' | '!') break ;; esac
  # The second test follows the link, which marks a placeholder as used.
  if [ -L "$path" ] && [ -e "$path" ] && [ -L "${0%/*/*}/copy$(readlink "$path")" ]; then
    follow=-H
  fi
done
exec "$find" $follow "$@"
