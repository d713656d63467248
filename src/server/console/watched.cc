#include <charconv>
#include <string>
#include <utility>

#include "identity/accounts/or_refusal.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/console/operations_routes.h"
#include "server/middleware/abuse_filter.h"

// Accounts that are not served like others, because they behave like programs; and staff who knows
// better.

namespace chepiao::api::admin {
namespace {

constexpr auto kShownMax = std::size_t{100};
constexpr auto kExcusedFor = milliseconds{24 * 3'600'000};

void append_account(std::string& out, list_watched const& with, demoted_account const& d) {
  out += "{\"account_id\":\"";
  append_hex(out, std::to_underlying(d.account));
  out += "\",\"username\":";
  append_quoted(out, with.people.username_of(d.account).value_or(""));
  out += ",\"grade\":\"";
  out += name_of(d.verdict.grade);
  out += "\",\"reason\":\"";
  out += name_of(d.verdict.why);
  out += "\",\"points\":";
  append_number(out, d.verdict.points);
  out += ",\"until\":";
  append_time(out, d.verdict.until, with.schedule.operator_offset(d.verdict.until));
  out += '}';
}

std::optional<account_id> account_named(std::string_view hex) {
  auto value = std::uint64_t{0};
  auto const [end, failed] = std::from_chars(hex.data(), hex.data() + hex.size(), value, 16);
  if (failed != std::errc{} || end != hex.data() + hex.size()) {
    return std::nullopt;
  }
  return account_id{value};
}

}  // namespace

void list_watched::operator()(http::request const&, reply_to reply) const {
  respond_from(readers, urgency::order_read, std::move(reply), [with = *this] {
    auto found = with.guard.watch().demoted(with.time.now(), kShownMax + 1);
    auto const more = found.size() > kShownMax;
    if (more) {
      found.pop_back();
    }
    auto out = std::string{"{\"accounts\":["};
    for (auto const& each : found) {
      out += out.back() == '[' ? "" : ",";
      append_account(out, with, each);
    }
    out += "],\"more\":";
    out += json_bool(more);
    out += '}';
    return private_json(200, std::move(out));
  });
}

void excuse_account::operator()(http::request const& request, reply_to reply) const {
  auto const account = account_named(request.captures.at(0));
  if (!account) {
    return reply->respond(refused(refusal_code::not_found));
  }
  respond_from(readers, urgency::money, std::move(reply), [with = *this, account = *account] {
    auto const now = with.time.now();
    return answer_of(or_refusal([&]() -> result<http::response> {
      with.store(account, now + kExcusedFor);
      with.guard.watch().excuse(account, now + kExcusedFor, now);
      return no_content();
    }));
  });
}

}  // namespace chepiao::api::admin
