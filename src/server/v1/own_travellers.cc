#include "server/v1/own_travellers.h"

#include <charconv>
#include <optional>
#include <string_view>
#include <utility>

#include "identity/accounts/personal_data.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/document_json.h"
#include "server/common/json_body.h"
#include "server/common/order_text.h"
#include "server/v1/traveller_body.h"

namespace chepiao::api::v1 {
namespace {

constexpr auto kTravellerDigits = std::size_t{16};

void append_known(std::string& out, passenger_id id, traveller const& who) {
  out += "{\"traveller_id\":\"";
  append_hex(out, std::to_underlying(id));
  out += "\",";
  append_members(out, who);
  out += '}';
}

http::response everybody_of(identity const& people, account_id account) {
  auto out = std::string{"{\"travellers\":["};
  for (auto const& [id, who] : people.personal().travellers_of(account)) {
    out += out.back() == '[' ? "" : ",";
    append_known(out, id, who);
  }
  return private_json(200, out + "]}");
}

result<traveller> traveller_in(own_travellers const& with, http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  return read_traveller(with.people, with.documents, body, "");
}

void add_traveller(own_travellers const& with,
                   account_id account,
                   http::request const& request,
                   reply_to reply) {
  auto const who = traveller_in(with, request);
  if (!who) {
    return reply->respond(refused(who.error()));
  }
  with.people.personal().name_traveller(
      account, *who, [who = *who, reply = std::move(reply)](result<passenger_id> const& id) {
        if (!id) {
          return reply->respond(refused(id.error()));
        }
        auto out = std::string{};
        append_known(out, *id, who);
        reply->respond(private_json(201, std::move(out)));
      });
}

std::optional<passenger_id> traveller_id_in(std::string_view text) {
  auto id = std::uint64_t{0};
  auto const* const end = text.data() + text.size();
  auto const [read, failed] = std::from_chars(text.data(), end, id, 16);
  auto const is_one = text.size() == kTravellerDigits && read == end && failed == std::errc{};
  return is_one ? std::optional{passenger_id{id}} : std::nullopt;
}

}  // namespace

void append_members(std::string& out, traveller const& who) {
  out += "\"name\":";
  append_quoted(out, who.name);
  out += ",\"document_type\":";
  append_document_type(out, who.document);
  out += ",\"document_number\":";
  append_quoted(out, who.document_number);
  out += ",\"type\":\"";
  out += api::text_of(who.type);
  out += '"';
}

void own_travellers::operator()(http::request const& request, reply_to reply) const {
  auto const account = account_of(people, request);
  if (!account) {
    return reply->respond(refused(account.error()));
  }
  if (asked == what::list) {
    return respond_from(readers, urgency::order_read, std::move(reply),
                        [&from = people, who = *account] { return everybody_of(from, who); });
  }
  if (asked == what::add) {
    return add_traveller(*this, *account, request, std::move(reply));
  }
  auto const id = traveller_id_in(request.captures.at(0));
  if (!id) {
    return reply->respond(refused(refusal_code::not_found));
  }
  people.personal().take_off(*account, *id, told_when_done(std::move(reply)));
}

}  // namespace chepiao::api::v1
