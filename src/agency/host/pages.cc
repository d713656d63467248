#include "agency/host/pages.h"

#include <algorithm>
#include <array>
#include <span>

namespace chepiao::host {
namespace {

constexpr auto kTurns = std::to_array<std::string_view>({"PN", "PB", "PF", "PL", "PG"});

std::size_t pages_in(session_state const& at) {
  return std::max((at.shown.size() + kPageLines - 1) / kPageLines, std::size_t{1});
}

std::string joined(std::span<std::string const> lines) {
  auto out = std::string{};
  for (auto const& each : lines) {
    out += (out.empty() ? "" : "\n") + each;
  }
  return out;
}

// + and - say that there is more behind and before.
screen current_page(session_state const& at) {
  auto const pages = pages_in(at);
  auto const begin = std::min(at.page * kPageLines, at.shown.size());
  auto const size = std::min(kPageLines, at.shown.size() - begin);
  auto out = screen{.text = joined(std::span{at.shown}.subspan(begin, size)),
                    .page = static_cast<int>(at.page) + 1,
                    .pages = static_cast<int>(pages)};
  out.text += at.page > 0 ? " -" : "";
  out.text += at.page + 1 < pages ? " +" : "";
  return out;
}

}  // namespace

screen screen_of(session_state const& at, page const& all) {
  auto out = current_page(at);
  out.data = boost::json::serialize(all.data);
  return out;
}

screen screen_of(trouble const& why) {
  return {.text = why.line,
          .code = why.code,
          .data = boost::json::serialize(
              boost::json::object{{"line", why.line}, {"zh", why.zh}, {"en", why.en}})};
}

bool turns_pages(std::string_view verb) {
  return std::ranges::find(kTurns, verb) != kTurns.end();
}

asked<screen> turned(session_state& at, std::string_view verb, std::string_view argument) {
  if (at.shown.empty()) return no(why_not::no_display);
  if (verb == "PN" && argument == "1") return screen{.text = joined(at.shown)};
  auto const last = pages_in(at) - 1;
  if ((verb == "PN" && at.page == last) || (verb == "PB" && at.page == 0)) {
    return no(why_not::no_display);
  }
  at.page = verb == "PN"   ? at.page + 1
            : verb == "PB" ? at.page - 1
            : verb == "PF" ? 0
            : verb == "PL" ? last
                           : at.page;
  return current_page(at);
}

}  // namespace chepiao::host
