#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "agency/host/commands.h"
#include "agency/host/notice_queues.h"
#include "agency/host/pnr_lines.h"
#include "agency/host/reading.h"
#include "agency/host/words.h"

// GQ is for what one office sends to another. The others fill themselves: with what happened to
// bookings without anybody's doing, as the core tells it to who bought them.

namespace chepiao::host {
namespace {

// The disruption feed does the same a moment later; a command must not show less than has happened.
asked<void> take_in_notices(turn const& t) {
  auto* const past = t.with.past();
  if (past == nullptr) return no(why_not::busy);
  queue_notices(*past, t.records, t.queues, t.office->account);
  return {};
}

bool is_item_for_typist(turn const& t, queued_pnr const& item) {
  auto const booking = t.records.find(item.pnr);
  return booking && is_for_typist(t, *booking);
}

// An office has one set of queues, in which each user finds their own bookings.
std::optional<queued_pnr> next_item(turn const& t, std::string_view queue, std::int64_t after) {
  auto item = t.queues.next(t.office->number, queue, after);
  while (item && !is_item_for_typist(t, *item)) {
    item = t.queues.next(t.office->number, queue, item->number);
  }
  return item;
}

// Puts the item on the screen.
answer open_item(turn const& t, std::optional<queued_pnr> const& item) {
  if (!item) {
    t.area().queued = 0;
    return no(why_not::no_display, t.area().queue);
  }
  t.area().queued = item->number;
  auto const heading =
      fmt::format("{}  {}  {}", item->queue,
                  instant_text(item->at, t.with.schedule.operator_offset(t.now)), item->why);
  auto found = read_booking(t, t.names.pnr_code(item->pnr));
  if (!found) return std::unexpected{std::move(found).error()};
  t.work() = *std::move(found);
  auto out = booking_page(t, t.work());
  out.lines.insert(out.lines.begin(), heading);
  out.data["queue"] = item->queue;
  // Programs compare the reason, so what follows it after two spaces is a field of its own.
  auto const gap = item->why.find("  ");
  out.data["why"] = item->why.substr(0, gap);
  if (gap != std::string::npos) out.data["detail"] = item->why.substr(gap + 2);
  return out;
}

}  // namespace

answer count_queues(turn const& t, std::string_view) {
  if (auto done = take_in_notices(t); !done) return std::unexpected{done.error()};
  auto out = page{.lines = {fmt::format("QT {}", t.office->number.text())}};
  auto queues = boost::json::object{};
  for (auto const& name : t.queues.names(t.office->number)) {
    auto number = 0;
    for (auto item = next_item(t, name, 0); item; item = next_item(t, name, item->number)) {
      ++number;
    }
    if (number == 0) {
      continue;
    }
    out.lines.push_back(fmt::format("{:<4}{:04}", name, number));
    queues[name] = number;
  }
  out.data = {{"queues", std::move(queues)}};
  return out;
}

answer begin_queue(turn const& t, std::string_view argument) {
  if (t.work().is_changed()) return no(why_not::finish_first);
  if (argument.empty() || argument.size() > 4) return no(why_not::format);
  if (auto done = take_in_notices(t); !done) return std::unexpected{done.error()};
  t.area().queue = argument;
  return open_item(t, next_item(t, argument, 0));
}

answer show_queued(turn const& t, std::string_view) {
  if (t.area().queued == 0) return no(why_not::no_display);
  return open_item(t, next_item(t, t.area().queue, t.area().queued - 1));
}

answer put_back(turn const& t, std::string_view) {
  if (t.area().queued == 0) return no(why_not::no_display);
  if (t.work().is_changed()) return no(why_not::finish_first);
  return open_item(t, next_item(t, t.area().queue, t.area().queued));
}

answer take_next(turn const& t, std::string_view) {
  if (t.area().queued == 0) return no(why_not::no_display);
  if (t.work().is_changed()) return no(why_not::finish_first);
  t.queues.remove(t.office->number, t.area().queued);
  return open_item(t, next_item(t, t.area().queue, t.area().queued));
}

// "GQ/SHH002", or "GQ" for one's own. That office has to be authorised to read it.
answer send_to_queue(turn const& t, std::string_view argument) {
  auto const& saved = t.work().saved;
  if (!saved) return no(why_not::no_pnr);
  auto const words = pieces(argument, '/');
  if (words.front() != "GQ") return no(why_not::format);
  auto const to = words.size() > 1 ? agency::office_no::parse(words[1]) : t.office->number;
  if (!to) return no(why_not::office, words[1]);
  auto const& readers = saved->text.authorised;
  auto const may_read = *to == saved->office || std::ranges::find(readers, *to) != readers.end() ||
                        t.with.offices.may_see(*to, saved->office);
  if (!may_read) return no(why_not::needs_authority);
  t.queues.add(*to, {.number = 0,
                     .queue = "GQ",
                     .pnr = saved->number,
                     .at = t.now,
                     .why = fmt::format("FROM {}", t.office->number.text())});
  return page{.lines = {fmt::format("QE {} OK", to->text())}};
}

}  // namespace chepiao::host
