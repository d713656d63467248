#include <string>
#include <utility>

#include "identity/accounts/personal_data.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/document_json.h"
#include "server/common/order_text.h"
#include "server/console/order_routes.h"

namespace chepiao::api::admin {
namespace {

http::response told(identity const& people, order_view const& order) {
  auto out = std::string{"{\"passengers\":["};
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    auto const who = people.personal().traveller_of(order.tickets[i].passenger);
    out += out.back() == '[' ? "{\"ticket_id\":\"" : ",{\"ticket_id\":\"";
    out += to_text(ticket_id{.order = order.order, .index = static_cast<std::uint8_t>(i)});
    out += "\",\"name\":";
    append_quoted(out, who ? who->name : "");
    out += ",\"document_type\":";
    append_document_type(out, who ? who->document : document_type::none);
    out += ",\"document_number\":";
    append_quoted(out, who ? who->document_number : "");
    out += '}';
  }
  return private_json(200, out + "]}");
}

}  // namespace

void get_passengers::operator()(http::request const& request, reply_to reply) const {
  auto const order = parse_order_id(request.captures.at(0));
  if (!order) {
    return reply->respond(refused(refusal_code::unknown_order));
  }
  // What was sold lately is in the order store a moment later.
  past.answer_any(std::move(reply), *order,
                  [&people = people](order_view const& o) { return told(people, o); });
}

}  // namespace chepiao::api::admin
