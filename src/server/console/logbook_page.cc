#include <limits>
#include <string>
#include <utility>

#include "identity/audit_log/checkpoint.h"
#include "platform/crypto/hash.h"
#include "platform/text/hex.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/query.h"
#include "server/console/operations_routes.h"

namespace chepiao::api::admin {
namespace {

struct entries_page {
  std::uint64_t before = 0;
  std::size_t limit = 0;
};

result<entries_page> read_entries_page(http::request const& request) {
  constexpr auto kNewest = static_cast<std::size_t>(std::numeric_limits<std::int64_t>::max());
  auto const before =
      TRY(query_number(request, "cursor", {.least = 1, .most = kNewest, .otherwise = kNewest}));
  auto const limit =
      TRY(query_number(request, "limit", {.least = 1, .most = 200, .otherwise = 50}));
  return entries_page{.before = before, .limit = limit};
}

void append_entry(std::string& out, get_logbook const& with, logbook_entry const& e) {
  out += "{\"number\":";
  append_number(out, e.number);
  out += ",\"at\":";
  append_time(out, e.at, with.schedule.operator_offset(e.at));
  out += ",\"who\":";
  append_quoted(out, with.people.username_of(e.who).value_or(""));
  out += ",\"peer\":";
  append_quoted(out, e.peer);
  out += ",\"what\":";
  append_quoted(out, e.what);
  out += ",\"asked\":";
  append_quoted(out, e.asked);
  out += ",\"status\":";
  append_number(out, e.status);
  out += ",\"outcome\":";
  append_quoted(out, e.outcome);
  out += '}';
}

}  // namespace

void get_logbook::operator()(http::request const& request, reply_to reply) const {
  auto const wish = read_entries_page(request);
  if (!wish) {
    return reply->respond(refused(wish.error()));
  }
  respond_from(readers, urgency::order_read, std::move(reply), [with = *this, wish = *wish] {
    auto const found = with.book.read(wish.before, wish.limit);
    auto out = std::string{"{\"entries\":["};
    for (auto const& each : found) {
      out += out.back() == '[' ? "" : ",";
      append_entry(out, with, each);
    }
    out += "],\"next_cursor\":";
    if (found.size() == wish.limit) {
      append_number(out, found.back().number);
    } else {
      out += "null";
    }
    out += '}';
    return private_json(200, std::move(out));
  });
}

void get_checkpoint::operator()(http::request const&, reply_to reply) const {
  respond_from(readers, urgency::order_read, std::move(reply), [with = *this] {
    auto out = std::string{"{\"checkpoint\":\""};
    out += with.book.checkpoint();
    out += "\",\"public_key\":\"";
    out += to_hex(checkpoint_key(with.people.logbook_key()));
    return private_json(200, out + "\"}");
  });
}

}  // namespace chepiao::api::admin
