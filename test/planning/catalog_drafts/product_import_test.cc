// An import checks products against the rest of the catalog.

#include <filesystem>
#include <fstream>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "catalog/bundle_import/import_bundle.h"
#include "catalog/export/native_export.h"
#include "catalog/feed/finding_text.h"
#include "planning/catalog_versions/import_risks.h"
#include "planning/catalog_versions/product_difference.h"
#include "test/support/temporary_folder.h"

namespace chepiao::product_import_tests {
namespace {

using testing::HasSubstr;

class product_import : public testing::Test {
 protected:
  product_import() {
    set_currency("EUR");
    run_to("B");
    put("services.csv", "key,numbers,kind,days\n1,1,bus,daily\n");
    put("rates.csv", "class,minor_per_1000_km,minimum\nseat,10000,0\n");
  }

  void put(char const* name, std::string const& text) const {
    std::ofstream{folder.path() / name} << text;
  }
  void set_currency(std::string const& code) const {
    put("network.toml", "name = 'Line'\nzone = 'UTC'\ncurrency = '" + code + "'");
  }
  void run_to(std::string const& code) const {
    put("stations.csv", "code,name\nA,Alder\n" + code + "," + code);
    put("stops.csv",
        "key,sequence,station,arrive,depart,km\n1,1,A,,8:00,0\n1,2," + code + ",9:00,,9");
  }
  void define_bike(std::string const& condition = {}) const {
    put("products.toml", "[[product]]\ncode = 'bike'\nkind = 'extra'\namount = 900\n" + condition);
  }

  catalog_bundle read(catalog_bundle const* base = nullptr) {
    auto made =
        import_bundle({.format = feed_format::native, .source = folder.path(), .now = kNow}, base);
    notes.clear();
    for (auto const& note : made.report.notes) {
      notes += finding_text(note) + '\n';
    }
    return made.bundle;
  }

  static constexpr auto kNow = instant{} + std::chrono::days{20'800};
  test::temporary_folder folder;
  std::string notes;
};

TEST_F(product_import, refuses_an_unknown_code_with_its_key) {
  for (std::string const key : {"stations", "classes", "areas", "passenger_types"}) {
    define_bike(key + " = ['student', 'x']");
    EXPECT_THAT([&] { read(); },
                testing::ThrowsMessage<unusable_feed>(HasSubstr(key + " of bike has student")));
  }
}

TEST_F(product_import, makes_no_passenger_type_of_a_row_of_totals) {
  put("passengers.csv", "type,percent\nchild,50\nsenior,30\nTotal,80\n");
  EXPECT_EQ(read().prices->categories.back().name.code, "senior");
}

TEST_F(product_import, only_warns_when_the_timetable_drops_a_station) {
  define_bike("stations = ['A', 'B']");
  auto const first = read();
  EXPECT_THAT(notes, testing::Not(HasSubstr("bike")));
  run_to("C");
  read(&first);
  EXPECT_THAT(notes, HasSubstr("stations of bike has B"));
}

TEST_F(product_import, warns_of_rules_and_tax_rates_for_unknown_products) {
  define_bike();
  put("invoices.toml",
      "[seller]\nname = 'L'\n[[tax]]\nfrom = 2020-01-01\npermille = 70\nproducts = ['bikes']");
  put("rules.toml",
      "extends = 'built-in'\n[[set]]\nid = 10\nname = 'S'\nvalid_from = 2020-01-01\n"
      "products = ['saver']");
  read();
  EXPECT_THAT(notes, HasSubstr("no product has the code bikes"));
  EXPECT_THAT(notes, HasSubstr("no fare or pass has the code saver"));
}

TEST_F(product_import, takes_exports_and_keeps_an_area_that_no_fare_uses) {
  auto const first = read();
  put("areas.csv", "station,area\nA,town\nB,town\n");
  define_bike("areas = ['town']");
  auto const second = read(&first);
  EXPECT_THAT(export_native(second),
              testing::Contains(testing::Field(&export_file::name, "areas.csv")));
  put("areas.csv", "station,area\nA,1\nB,2\n");
  put("area_fares.csv", "from,to,amount\n1,2,100\n");
  EXPECT_EQ(read(&second).prices->areas.areas.back().name, "town");
}

TEST_F(product_import, needs_consent_to_delete_a_product) {
  define_bike();
  auto const first = read();
  put("products.toml", "");
  auto const risks = import_guard{}.compare(first, read(&first), kNow, 1);
  ASSERT_EQ(risks.size(), 1U);
  EXPECT_EQ(risks[0].listed.at(0).en, "Bike would be deleted");
}

TEST_F(product_import, in_another_currency_needs_consent_to_the_same_amounts) {
  define_bike();
  auto const first = read();
  set_currency("JPY");
  auto const next = read(&first);
  auto const risks = import_guard{}.compare(first, next, kNow, 1);
  ASSERT_EQ(risks.size(), 1U);
  EXPECT_THAT(risks[0].listed.at(0).en, HasSubstr("Bike would cost 900 JPY instead of 9.00 EUR"));
  EXPECT_THAT(product_difference(first, next).listed.at(0).fields,
              testing::ElementsAre("currency"));
}

}  // namespace
}  // namespace chepiao::product_import_tests
