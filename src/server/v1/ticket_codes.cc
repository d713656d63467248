#include <charconv>
#include <string>
#include <utility>

#include "platform/render/aztec.h"
#include "platform/render/qr_code.h"
#include "platform/text/base64url.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/v1/document_routes.h"
#include "server/v1/order_answer.h"

namespace chepiao::api::v1 {
namespace {

constexpr int kSide = 240;
constexpr int kTicketNumberMax = 64;

struct wanted_ticket {
  account_id account{};
  ticket_id ticket;
  barcode_form format{};
};

result<wanted_ticket> read_wanted_ticket(identity const& people, http::request const& request) {
  auto const of = TRY(order_named_in(people, request));
  auto const& text = request.captures.at(1);
  auto number = 0;
  auto const [end, failed] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (failed != std::errc{} || end != text.data() + text.size() || number < 1 ||
      number > kTicketNumberMax) {
    return refuse(refusal_code::unknown_ticket);
  }
  return wanted_ticket{
      .account = of.account,
      .ticket = {.order = of.order, .index = static_cast<std::uint8_t>(number - 1)},
      .format = TRY(barcode_form_in(request))};
}

// Only a ticket that can be used has a code.
outcome code_of(get_ticket_code const& with,
                order_view const& order,
                std::size_t ticket,
                barcode_form format) {
  if (!ticket_papers::is_usable(order, ticket)) {
    return refuse(refusal_code::unknown_ticket);
  }
  auto const text = with.papers.barcode(order, ticket, format);
  if (text.empty()) {
    return refuse(refusal_code::unknown_ticket);
  }
  auto svg =
      private_json(200, with.drawn == get_ticket_code::form::aztec ? svg_of(aztec_of(text), kSide)
                                                                   : qr_svg(text, kSide));
  svg.content_type = "image/svg+xml";
  return svg;
}

}  // namespace

void get_ticket_code::operator()(http::request request, reply_to reply) const {
  auto const wanted = read_wanted_ticket(people, request);
  if (!wanted) {
    return reply->respond(refused(wanted.error()));
  }
  answer_from_order(sales, past, wanted->ticket.order, wanted->account, std::move(reply),
                    [with = *this, wanted = *wanted](order_view const& order) {
                      return answer_of(code_of(with, order, wanted.ticket.index, wanted.format));
                    });
}

outcome get_ticket_keys::operator()(http::request const& request) const {
  auto out = std::string{R"({"keys":[{"algorithm":"Ed25519","format":"CP1","public_key":)"};
  append_quoted(out, to_base64url(seal.public_key()));
  out += R"(},{"algorithm":"ES256","format":"U2","public_key":)";
  append_quoted(out, to_base64url(rail.public_key()));
  out += "}]}";
  return shared_answer(request, "application/json", std::move(out));
}

}  // namespace chepiao::api::v1
