#include <cstddef>
#include <vector>

#include <gtest/gtest.h>

#include "sales/event/command_channel.h"
#include "sales/read_model/notice_log.h"
#include "test/sales/read_model/changed_booking.h"
#include "test/support/temporary_folder.h"
#include "test/support/ticket_bits.h"

namespace chepiao::test::changed_booking {
namespace {

class booking_steps : public testing::Test {
 protected:
  // One journal row for each record of history(), all asked for in this channel.
  void fold_history(sales_channel channel, step first = sale, step last = joint_refund) {
    auto records = history(last);
    for (auto i = std::size_t{first}; i < records.size(); ++i) {
      records[i].identity = command_identity{.id = {}, .digest = with_channel({}, channel)};
      fold(records[i]);
    }
  }
  void fold(record const& one) {
    auto const batch = order_store::batch{store_.applied_seq() + 1, shared({one})};
    store_.apply({&batch, 1});
  }
  std::vector<outside_step> steps() const { return notice_log{folder_.path()}.steps_after(0, 100); }
  std::vector<step_kind> kinds() const {
    auto out = std::vector<step_kind>{};
    for (auto const& each : steps()) out.push_back(each.kind);
    return out;
  }

  temporary_folder folder_;
  order_store store_{folder_.path()};
};

TEST_F(booking_steps, leave_out_what_an_agency_asks_for) {
  fold_history(sales_channel::agency);
  EXPECT_TRUE(steps().empty());
}

TEST_F(booking_steps, name_their_tickets_and_are_numbered_by_the_journal) {
  fold_history(sales_channel::counter);
  using enum step_kind;
  ASSERT_EQ(kinds(), (std::vector{changed_by_staff, changed_by_staff, changed_by_staff,
                                  refunded_by_staff, refunded_by_staff}));
  auto const all = steps();
  EXPECT_EQ(all[0].tickets, ticket_bits(0b10));
  EXPECT_EQ(all[0].other, order_number(2));
  EXPECT_EQ(all[4].number, first_step_of_row(joint_refund + 1U) + 1);
  EXPECT_EQ(all[4].order, order_number(4));
  EXPECT_EQ(all[4].amount, minor_units{100});
}

TEST_F(booking_steps, give_a_change_to_whoever_asked_for_it_once_it_is_paid) {
  fold_history(sales_channel::agency, sale, loss);
  fold_history(sales_channel::web, joint_hold, joint_hold);
  EXPECT_TRUE(steps().empty());
  fold_history(sales_channel::agency, joint_payment, rebook_hold);
  fold_history(sales_channel::counter, rebook_payment, rebook_payment);
  EXPECT_EQ(kinds(), std::vector{step_kind::changed_by_passenger});
}

TEST_F(booking_steps, include_a_refund_in_the_shop_and_a_returned_fee) {
  fold_history(sales_channel::agency, sale, sale);
  fold(record_of({tickets_refunded{order_number(1), {2}, minor_units{80}, minor_units{20}}}));
  fold(record_of({fee_returned{.order = order_number(1), .amount = minor_units{20}}}));
  ASSERT_EQ(kinds(), (std::vector{step_kind::refunded_by_passenger, step_kind::fee_returned}));
  EXPECT_EQ(steps().front().tickets, ticket_bits(0b100));
  EXPECT_EQ(steps().back().amount, minor_units{20});
}

}  // namespace
}  // namespace chepiao::test::changed_booking
