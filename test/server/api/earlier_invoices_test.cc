// Orders and invoices from before tax was recorded with the sale.

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "sales/offer/earlier_tax.h"
#include "server/common/earlier_orders.h"
#include "server/v1/invoice_maker.h"
#include "test/server/api/shop.h"
#include "test/support/ticket_bits.h"

namespace chepiao::test::earlier_invoice_tests {
namespace {

using api::v1::invoice_request;

class earlier_invoices : public testing::Test {
 protected:
  // Two tickets of 11.90.
  earlier_invoices() {
    for (auto i = 0; i < 2; ++i) {
      order.tickets.emplace_back().price = minor_units{1'190};
      order.routes.emplace_back();
    }
  }

  static invoice_terms terms_with(int permille) {
    return invoice_terms::parse(
        "seller = {name = 'Bus', country = 'DE', tax_number = 'DE1'}\n"
        "[[tax]]\nfrom = 1970-01-01\npermille = " +
            std::to_string(permille),
        "invoices.toml");
  }

  // The rate was 19 % at the upgrade, and is 5 % today.
  std::vector<paper_invoice> next(std::vector<paper_invoice> const& kept,
                                  std::optional<invoice_request> const& request = {}) {
    auto const catalog = world.backend().catalog.current();
    auto const rates = earlier_tax{.until = world.time.now(), .rules = terms_with(190).taxes};
    return api::v1::invoice_maker{terms_with(50), catalog->schedule(), kept, "2026-12-01"}.next(
        api::with_earlier_tax(order, rates, catalog->schedule()), request);
  }

  shop world{};
  order_view order{.order = {1, 1},
                   .status = order_status::ticketed,
                   .money = {},
                   .total = minor_units{2'380},
                   .created_at = world.time.now() - std::chrono::hours{24},
                   .tickets = {}};
  invoice_request const school{.buyer = {.name = "School"}, .in = language::en};
};

TEST_F(earlier_invoices, an_earlier_sale_is_invoiced_at_the_rates_of_the_upgrade) {
  auto const issued = next({}, school);
  ASSERT_EQ(issued.size(), 1U);
  EXPECT_EQ(issued[0].net(), minor_units{2'000});
  EXPECT_EQ(issued[0].lines.at(0).country, "DE");
}

TEST_F(earlier_invoices, an_earlier_invoice_is_credited_at_its_own_rate) {
  auto invoice = paper_invoice{.number = "2026-000001",
                               .seller = terms_with(70).seller,
                               .buyer = school.buyer,
                               .tax_permille = 70,
                               .lines = {{.text = "Rides", .gross = order.total}}};
  take_tax_out(invoice);
  order.is_test = true;
  EXPECT_TRUE(next({invoice}, school).empty());

  order.refunded = ticket_bits(1);
  order.returned = minor_units{1'070};
  auto const notes = next({invoice});
  ASSERT_EQ(notes.size(), 1U);
  EXPECT_EQ(notes[0].gross(), minor_units{1'070});
  EXPECT_EQ(notes[0].net(), minor_units{1'000});
  EXPECT_FALSE(notes[0].is_test) << "it stays in its invoice's series";
  EXPECT_TRUE(next({invoice, notes[0]}).empty());
}

}  // namespace
}  // namespace chepiao::test::earlier_invoice_tests
