#include <gtest/gtest.h>

#include <array>

#include <boost/json.hpp>

#include "platform/text/utf8.h"
#include "test/agency/host/host_desk.h"

namespace chepiao::test {
namespace {

// Pieces of commands, right and wrong ones.
constexpr auto kPieces = std::to_array<std::string_view>({
    "AV:BJPSHH/25NOV",
    "AV:+",
    "SD1O1",
    "SD2O2",
    "SD1O/LL1",
    "SD",
    "SS:G1/M/25NOV/BJPNJH/1",
    "NM1张三",
    "NM1LI/SI",
    "NM2A/B/C",
    "SSR FOID CR HK/PPE1234567",
    "/P1",
    "/P2",
    "8",
    "CT13800000000",
    "OSI CR CTCM1",
    "RMK TJ AUTH SHH002",
    "RMK X",
    "XE1",
    "XE5",
    "XE",
    "XEP1",
    "SP1",
    "@",
    "\\KI",
    "IG",
    "RT",
    "RT:LI/SI",
    "RTR:X",
    "PAT:A",
    "SFC:01",
    "ETDZ:1",
    "DETR:NM/LI/SI",
    "DETR:CN/",
    "TRFD:CN/",
    "XEPNR@",
    "/D",
    "PN",
    "PB",
    "PN1",
    "QT",
    "QS:GQ",
    "QN",
    "QE:GQ",
    "TSL",
    "TOL",
    "DA:B",
    "DA:A",
    "SI",
    "SO",
    "FD:1",
    "FF:2",
    "DSG:1",
    "#KEY:1",
    "#KEY:",
    "XN:IN/小INF",
    "TKTL/2300/24NOV",
    "\n",
    "\n",
    "\n",
    "\n",
    "^",
    "|",
    " ",
    "/",
    ":",
    "1",
    "99999999999",
    "\xE3",
    "。",
    "＠",
});

TEST(typing, at_random_never_breaks_a_session) {
  auto desk = host_desk{};
  auto draw = seeded_rng{7};
  desk.pay_in(101, 10'000'000);
  auto ended_well = 0;
  for (auto round = 0; round < 1'500; ++round) {
    auto text = std::string{round % 50 == 0 ? "SI\n" : ""};
    for (auto pieces = draw.below(24); pieces > 0; --pieces) {
      text += kPieces[draw.below(kPieces.size())];
      text += draw.below(4) != 0 ? "\n" : "";
    }
    auto const shown = desk.type(host_desk::kWang, text);
    ASSERT_NE(shown.code, "failed") << text;
    ASSERT_TRUE(is_utf8(shown.text)) << text;
    ASSERT_TRUE(boost::json::parse(shown.data).is_object()) << text;
    ended_well += shown.code == "ok" ? 1 : 0;
  }
  EXPECT_GT(ended_well, 20);  // it gets somewhere
  EXPECT_LE(desk.tickets_of_first_train(), 4U);
}

}  // namespace
}  // namespace chepiao::test
