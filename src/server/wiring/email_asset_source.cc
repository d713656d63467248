#include "server/wiring/email_asset_source.h"

#include <algorithm>
#include <iterator>
#include <stdexcept>
#include <utility>

#include "back_office/shop/shop_content.h"
#include "platform/base/order_reference.h"
#include "sales/journeys/journeys.h"
#include "sales/read_model/order_view.h"
#include "server/common/boarding_pass.h"
#include "server/common/ticket_papers.h"

namespace chepiao::app {

email_asset_source::email_asset_source(module_environment const& env,
                                       std::uint64_t journal_end,
                                       read_model_module& read_model,
                                       identity const& accounts,
                                       shop_store const& shop,
                                       earlier_tax const& earlier_rates)
    : env_{env},
      journal_end_{journal_end},
      read_model_{read_model},
      accounts_{accounts},
      shop_{shop},
      earlier_rates_{earlier_rates},
      ticket_signer_{accounts.ticket_seed()},
      rail_signer_{accounts.ticket_seed()} {}

outbound::email_brand email_asset_source::brand() const {
  auto const content = shop_.current();
  auto const& images = content->appearance.images;
  auto const colors = light_palette(content->appearance.color.value_or(kDefaultShopColor));
  auto const logo = images.find("logo");
  auto const file = logo == images.end() ? nullptr : logo->second.file;
  if (env_.config.facts.agency_only) {  // as web/src/styles/neutral.css
    return {.header = "#ffffff", .on_header = "#1d1d1f", .accent = "#0064d2", .logo = file};
  }
  return {.header = colors.header.text(),
          .on_header = colors.on_header.text(),
          .accent = colors.rail.text(),
          .logo = file};
}

std::vector<outbound::mail_attachment> email_asset_source::files(
    outbound::letter const& email) const {
  // An email from before the start may be ahead of the order store.
  if (!read_model_.projection.wait_for(journal_end_, seconds{1})) {
    throw std::runtime_error{"the order store has not caught up with the journal"};
  }
  auto const has_tickets = email.facts.contains(outbound::kWithTicketsFact);
  auto const id = parse_order_id(email.facts.at(outbound::kFilesOfFact));
  auto const booking = id ? read_model_.orders->find_booking(*id) : std::nullopt;
  if (!booking) {
    throw std::runtime_error{"the order store does not have the booking"};
  }
  auto orders = std::vector<order_view>{};
  std::ranges::transform(booking->orders, std::back_inserter(orders),
                         [](stored_order const& each) { return view_of(each); });
  auto const catalog = env_.catalog.current();
  auto const papers = api::ticket_papers{
      catalog->schedule(), catalog->prices(), *catalog->content.rules,  accounts_,
      ticket_signer_,      rail_signer_,      catalog->schedule().name, earlier_rates_};
  auto const in = email.in;
  auto const name = to_text(reference_of(orders.front().order));
  auto out = std::vector<outbound::mail_attachment>{};
  auto const render_pdf = [&, &order = orders.front()] {
    if (!order.card) {
      auto const whole =
          booking_view{orders, booking_journeys(orders, catalog->schedule(), catalog->limits)};
      return api::has_boarding_pass(catalog->limits, whole)
                 ? api::boarding_passes_pdf(papers, whole, in)
                 : papers.tickets_pdf(orders, in);
    }
    auto const is_pass = order.card->terms.kind == product_kind::pass;
    return papers.card_pdf(order, is_pass ? papers.pass(order, in) : papers.voucher(order, in), in);
  };
  if (auto pdf = has_tickets ? render_pdf() : std::nullopt) {
    out.push_back({name + ".pdf", "application/pdf", *std::move(pdf)});
  }
  if (auto events = papers.calendar(orders, in, env_.time.now())) {
    out.push_back({name + ".ics", "text/calendar; charset=utf-8", *std::move(events)});
  }
  return out;
}

}  // namespace chepiao::app
