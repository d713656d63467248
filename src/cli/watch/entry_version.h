#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "cli/watch/console_desk.h"
#include "cli/watch/watch_file.h"

// Versions of jobs, accounts and channels, which keep an outdated form from overwriting an edit.
// They are keyed hashes of the settings: the same on every node, and no clue to a password.

namespace chepiao::app {

std::string entry_version(console_desk const&, upstream::wanted_journey const&);
std::string entry_version(console_desk const&, upstream::account_settings const&);
std::string entry_version(console_desk const&, channels::channel_settings const&);

template <typename List>
bool has_named(List const& all, std::string const& name) {
  return std::ranges::any_of(all, [&](auto const& each) { return each.name == name; });
}

// Throws outdated_version if the request has If-Match, and the entry that its path names has
// another version in the files or is gone. Call it within write_settings.
template <typename Entry>
void require_version(console_desk const& at,
                     http::request const& request,
                     std::vector<Entry> upstream::watch_plan::* list) {
  auto const expected = request.header("if-match");
  if (!expected) {
    return;
  }
  auto const entries = upstream::read_watch_folder(at.whose.account_files().folder()).*list;
  auto const entry = std::ranges::find(entries, request.captures.at(0), &Entry::name);
  if (entry == entries.end() ||
      (*expected != "*" && !expected->contains(entry_version(at, *entry)))) {
    throw outdated_version{};
  }
}

}  // namespace chepiao::app
