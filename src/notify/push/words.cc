#include "notify/push/words.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

#include "platform/base/enum_table.h"
#include "platform/i18n/translator.h"
#include "platform/text/scan.h"
#include "platform/text/utf8.h"

namespace chepiao::channels {
namespace {

constexpr auto kFactShownMax = std::size_t{400};
constexpr auto kTitleShownMax = std::size_t{100};  // the operator may have reworded it
constexpr auto kAlertShownMax = std::size_t{1800};
constexpr auto kPicture = "picture";

// Keys of the catalog. A line may have several, with | between them: the first one counts whose
// facts are all there. Without such a key the line is left out.
struct phrases {
  std::string_view title;
  std::string_view lines;
};

// In the order of `event`.
constexpr auto kWordings = std::to_array<phrases>({
    {"push.title.ordered",
     "push.journey\n"
     "push.delay|push.early\n"
     "push.expected\n"
     "push.people\n"
     "push.reference|push.order\n"
     "push.surcharge|push.due\n"
     "push.pay_at|push.pay_by|push.pay_soon\n"
     "push.left|push.left_count\n"},
    {"push.title.waiting",
     "push.journey\n"
     "push.people\n"
     "push.reference|push.order\n"
     "push.deposit_at|push.deposit_by|push.deposit_soon\n"},
    {"push.title.seats_seen",
     "push.journey\n"
     "push.delay|push.early\n"
     "push.free_seats\n"
     "push.not_changed\n"
     "push.better|push.book_at|push.book\n"},
    {"push.title.sign_in",
     "push.signed_out_of|push.signed_out|push.signed_out_unnamed\n"
     "push.scan|push.instruction|push.sign_in\n"
     "push.compare\n"},
    {"push.title.trouble",
     "push.job\n"
     "push.journey\n"
     "push.reason\n"
     "push.retrying\n"},
    {"push.title.over",
     "push.job\n"
     "push.journey\n"
     "push.reason\n"
     "push.new_job\n"},
    {"push.title.test", "push.works\n"},
    {"push.title.trip_changed",
     "push.retimed|push.late|push.new_platform|push.not_running|push.running_again|push.missed|"
     "push.leaves_early|push.moved|push.cancelled|push.upgraded|push.from_waitlist\n"
     "push.booked\n"
     "push.feeder_delay|push.delay|push.early\n"
     "push.expected\n"
     "push.seats\n"
     "push.platform\n"
     "push.arrival_platform\n"
     "push.unreachable\n"
     "push.offer\n"
     "push.reference|push.order\n"
     "push.free\n"
     "push.details\n"},
    {},  // an alert brings its own words
});

std::string lines_of(std::string_view lines, translator const& say, text_map const& facts) {
  auto out = std::string{};
  while (!lines.empty()) {
    auto wordings = take_field(lines, '\n');
    auto line = std::optional<std::string>{};
    while (!line && !wordings.empty()) {
      line = say.if_complete(take_field(wordings, '|'), facts);
    }
    if (line) {
      out += (out.empty() ? "" : "\n") + *line;
    }
  }
  return out;
}

// One line each, and not too long: they may come from far away.
text_map tidied(text_map facts) {
  std::erase_if(facts, [](auto const& each) { return each.second.empty(); });
  for (auto& [name, fact] : facts) {
    std::ranges::replace_if(
        fact, [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\x7f'; }, ' ');
    fact = shortened(fact, kFactShownMax);
  }
  return facts;
}

}  // namespace

words words_of(notice const& about, outbound::language in, bool with_picture) {
  if (about.what == event::alert) {
    return {.title = shortened(about.facts.at("title"), kTitleShownMax),
            .text = shortened(about.facts.at("text"), kAlertShownMax)};
  }
  auto const& said = enum_entry(kWordings, about.what);
  auto facts = tidied({about.facts.begin(), about.facts.end()});
  auto const say = translator{in, transport_mode_named(facts[outbound::kModeFact])};
  if (auto const why = facts.find(in == outbound::language::zh ? "why_zh" : "why_en");
      why != facts.end()) {
    facts["why"] = why->second;
  }
  if (auto const url = facts.find("url"); url != facts.end()) {
    facts["host"] = url->second;
  }
  facts.erase(kPicture);
  if (with_picture) {
    facts[kPicture] = say("push.picture");
  }
  auto const title = facts.contains("surcharge")       ? "push.title.surcharge"
                     : facts.contains("from_waitlist") ? "push.title.from_waitlist"
                                                       : said.title;
  return {.title = shortened(say(title), kTitleShownMax), .text = lines_of(said.lines, say, facts)};
}

}  // namespace chepiao::channels
