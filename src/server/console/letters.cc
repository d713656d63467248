#include <algorithm>
#include <array>
#include <charconv>
#include <limits>
#include <string>
#include <utility>
#include <vector>

#include "platform/text/json_text.h"
#include "platform/text/utf8.h"
#include "server/common/answers.h"
#include "server/common/query.h"
#include "server/console/operations_routes.h"

namespace chepiao::api::admin {
namespace {

using outbound::letter_kind;
using outbound::letter_state;

constexpr auto kStates =
    std::to_array<std::pair<std::string_view, letter_state>>({{"failed", letter_state::failed},
                                                              {"waiting", letter_state::waiting},
                                                              {"sent", letter_state::sent}});

std::string_view word_for(letter_state state) {
  return std::ranges::find(kStates, state, [](auto const& s) { return s.second; })->first;
}

std::string_view word_for(letter_kind kind) {
  switch (kind) {
    case letter_kind::confirm_email:
      return "confirm_email";
    case letter_kind::recover_password:
      return "recover_password";
    case letter_kind::password_changed:
      return "password_changed";
    case letter_kind::new_sign_in:
      return "new_sign_in";
    case letter_kind::order_ticketed:
      return "order_ticketed";
    case letter_kind::order_refunded:
      return "order_refunded";
    case letter_kind::order_moved:
      return "order_moved";
    case letter_kind::seats_found:
      return "seats_found";
    case letter_kind::train_cancelled:
      return "train_cancelled";
    case letter_kind::money_returned:
      return "money_returned";
    case letter_kind::waitlist_ended:
      return "waitlist_ended";
    case letter_kind::seats_held:
      return "seats_held";
    case letter_kind::seats_seen:
      return "seats_seen";
    case letter_kind::waitlist_joined:
      return "waitlist_joined";
    case letter_kind::watch_stopped:
      return "watch_stopped";
    case letter_kind::schedule_changed:
      return "schedule_changed";
    case letter_kind::train_delayed:
      return "train_delayed";
    case letter_kind::platform_changed:
      return "platform_changed";
    case letter_kind::connection_missed:
      return "connection_missed";
    case letter_kind::report:
      return "report";
    case letter_kind::agency_notice:
      return "agency_notice";
    case letter_kind::order_link:
      return "order_link";
    case letter_kind::not_running:
      return "not_running";
    case letter_kind::running_again:
      return "running_again";
  }
  std::unreachable();
}

struct letters_page {
  letter_state state{};
  std::uint64_t before = 0;
  std::size_t limit = 0;
};

result<letters_page> read_letters_page(http::request const& request) {
  constexpr auto kNewest = static_cast<std::size_t>(std::numeric_limits<std::int64_t>::max());
  auto const named = request.query_value("status").value_or(kStates.front().first);
  auto const* const state =
      std::ranges::find(kStates, named, [](auto const& s) { return s.first; });
  if (state == kStates.end()) return refuse(refusal_code::invalid_field, "status");
  auto const before =
      TRY(query_number(request, "cursor", {.least = 1, .most = kNewest, .otherwise = kNewest}));
  auto const limit =
      TRY(query_number(request, "limit", {.least = 1, .most = 200, .otherwise = 50}));
  return letters_page{.state = state->second, .before = before, .limit = limit};
}

void append_letter(std::string& out, timetable const& schedule, outbound::sent_letter const& l) {
  out += "{\"letter_id\":\"";
  append_number(out, l.id);
  out += "\",\"kind\":\"";
  out += word_for(l.kind);
  out += "\",\"status\":\"";
  out += word_for(l.state);
  out += "\",\"to\":";
  append_quoted(out, l.to);
  out += ",\"said\":";
  append_quoted(out, repaired_utf8(l.said));
  out += ",\"attempts\":";
  append_number(out, l.attempts);
  out += ",\"written_at\":";
  append_time(out, l.posted_at, schedule.operator_offset(l.posted_at));
  out += l.state == letter_state::waiting ? ",\"next_attempt_at\":" : ",\"ended_at\":";
  append_time(out, l.next_at, schedule.operator_offset(l.next_at));
  out += ",\"can_retry\":";
  out += json_bool(l.can_retry);
  out += '}';
}

http::response page(list_letters const& with, letters_page const& wish) {
  auto const found = with.box != nullptr ? with.box->list(wish.state, wish.before, wish.limit)
                                         : std::vector<outbound::sent_letter>{};
  auto out = std::string{"{\"sending\":"};
  out += json_bool(with.box != nullptr);
  out += ",\"waiting\":";
  append_number(out, with.box != nullptr ? with.box->figures().waiting : 0);
  out += ",\"letters\":[";
  for (auto const& each : found) {
    out += out.back() == '[' ? "" : ",";
    append_letter(out, with.schedule, each);
  }
  out += "],\"next_cursor\":";
  if (found.size() == wish.limit) {
    append_number(out, found.back().id);
  } else {
    out += "null";
  }
  out += '}';
  return private_json(200, std::move(out));
}

result<std::uint64_t> letter_in(drive_letter const& with, http::request const& request) {
  auto const& text = request.captures.at(0);
  auto id = std::uint64_t{0};
  auto const [end, failed] = std::from_chars(text.data(), text.data() + text.size(), id);
  auto const is_number = failed == std::errc{} && end == text.data() + text.size();
  // SQLite's numbers end there.
  constexpr auto kLast = static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max());
  if (with.box == nullptr || !is_number || id > kLast) {
    return refuse(refusal_code::unknown_message);
  }
  return id;
}

}  // namespace

void list_letters::operator()(http::request const& request, reply_to reply) const {
  auto const wish = read_letters_page(request);
  if (!wish) {
    return reply->respond(refused(wish.error()));
  }
  respond_from(readers, urgency::order_read, std::move(reply),
               [with = *this, wish = *wish] { return page(with, wish); });
}

void drive_letter::operator()(http::request const& request, reply_to reply) const {
  auto const id = letter_in(*this, request);
  if (!id) {
    return reply->respond(refused(id.error()));
  }
  auto tell = [reply = std::move(reply)](result<void> const& done) {
    auto gone = private_json(204, {});
    gone.content_type = {};
    reply->respond(done ? std::move(gone) : refused(done.error()));
  };
  switch (order) {
    case what::retry:
      return box->retry(*id, std::move(tell));
    case what::drop:
      return box->drop(*id, std::move(tell));
  }
}

}  // namespace chepiao::api::admin
