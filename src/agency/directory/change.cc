#include "agency/directory/change.h"

#include <utility>

#include "platform/base/check.h"

namespace chepiao::offices {
namespace {

std::string shown(described_field const& field) {
  return field.is_private && !field.value.empty() ? std::string{kHidden} : field.value;
}

}  // namespace

change difference(std::string subject, description const& before, description const& after) {
  CHECK(before.empty() || after.empty() || before.size() == after.size());
  auto out = change{.subject = std::move(subject), .fields = {}};
  auto const& longer = before.empty() ? after : before;
  for (auto i = std::size_t{0}; i < longer.size(); ++i) {
    auto const nothing = described_field{.name = longer[i].name, .value = {}};
    auto const& old = before.empty() ? nothing : before[i];
    auto const& now = after.empty() ? nothing : after[i];
    if (old.value != now.value) {
      out.fields.push_back(
          {.name = std::string{old.name}, .before = shown(old), .after = shown(now)});
    }
  }
  return out;
}

std::string change::text() const {
  auto out = subject;
  for (auto i = std::size_t{0}; i < fields.size(); ++i) {
    auto const& [name, before, after] = fields[i];
    out += i == 0 ? ": " : ", ";
    out += name;
    if (!before.empty() && before != after) {
      out += ' ' + before + " ->";
    }
    out += ' ' + (after.empty() ? std::string{"-"} : after);
  }
  return out;
}

std::string words_of(bool yes) {
  return yes ? "yes" : "no";
}

std::string words_of(instant at) {
  return to_rfc3339_utc(at);
}

std::string words_of(account_id who) {
  auto out = std::string{};
  if (who != account_id{}) {
    append_hex(out, static_cast<std::uint64_t>(who));
  }
  return out;
}

std::string words_of(std::vector<std::string> const& all) {
  auto out = std::string{};
  for (auto const& each : all) {
    out += (out.empty() ? "" : " ") + each;
  }
  return out;
}

}  // namespace chepiao::offices
