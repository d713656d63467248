#pragma once

#include "back_office/reports/report.h"

// The columns of all reports. docs/console/reports.md defines them.

namespace chepiao::reports::fields {

using enum field_type;

// clang-format off
inline constexpr report_field
    kFrom{"from", text, "开始日期", "From"},
    kUntil{"until", text, "结束日期", "Until"},
    kChannel{"channel", label, "渠道", "Channel"},
    kMethod{"method", label, "支付方式", "Payment method"},
    kClass{"class", label, "席别", "Class"},
    kCause{"cause", label, "退票原因", "Reason"},
    kOrigin{"origin", label, "出发站", "Origin"},
    kDestination{"destination", label, "到达站", "Destination"},
    kProduct{"product", label, "产品", "Product"},
    kProductKind{"kind", label, "类别", "Kind"},
    kPassengerType{"passenger_type", label, "票种", "Passenger type"},
    kTrain{"train", text, "班次", "Service"},
    kLine{"line", label, "线路", "Line"},
    kCarrier{"carrier", label, "承运人", "Carrier"},
    kDate{"date", text, "开行日期", "Date"},
    kDeparture{"departure_id", text, "班次编号", "Departure ID"},

    kTickets{"tickets", count, "净售票数", "Net tickets"},
    kOrders{"orders", count, "订单数", "Orders"},
    kSoldTickets{"sold_tickets", count, "售出票数", "Tickets sold"},
    kRefundedTickets{"refunded_tickets", count, "退票数", "Tickets refunded"},
    kChangedTickets{"changed_tickets", count, "改签票数", "Tickets changed"},
    kNetChangeTickets{"net_change_tickets", count, "改签净增票数", "Net from changes"},
    kGross{"gross", money, "销售额", "Gross sales"},
    kChangeDifference{"change_difference", money, "改签差价", "Change difference"},
    kRefunded{"refunded", money, "退款额", "Refunded"},
    kRefundFees{"refund_fees", money, "退票费", "Refund fees"},
    kChangeFees{"change_fees", money, "改签费", "Change fees"},
    kFees{"fees", money, "手续费", "Fees"},
    kRevenue{"revenue", money, "票款收入", "Revenue"},
    kIncome{"income", money, "总收入", "Income"},
    kReversals{"reversals", money, "拒付及外部退款", "Reversals"},
    kLatePayments{"late_payments", money, "超时付款", "Late payments"},

    kUnits{"units", count, "净售数量", "Net units"},
    kGiftCards{"gift_cards", money, "礼品卡净售额", "Gift cards sold"},
    kGoodwill{"goodwill", money, "赠送", "Goodwill"},
    kImported{"imported", money, "期初迁入", "Imported"},
    kCredited{"credited", money, "退款转代金券", "Refunds as credit"},
    kReturned{"returned", money, "退回原券", "Returned"},
    kRedeemed{"redeemed", money, "已抵扣", "Redeemed"},
    kVoided{"voided", money, "已作废", "Voided"},
    kTender{"tender", label, "收款方式", "Tender"},
    kTaken{"taken", money, "收款", "Taken"},
    kPaidOut{"paid_out", money, "退款", "Paid out"},
    kTakings{"takings", money, "净收款", "Net takings"},
    kEmployee{"employee", label, "员工", "Employee"},
    kVoids{"voids", count, "作废笔数", "Voids"},
    kRefunds{"refunds", count, "退款笔数", "Refunds"},
    kWaived{"waived", money, "其中免费退票", "Of which waived"},
    kGoodwillGiven{"goodwill_given", money, "补偿", "Goodwill"},
    kOutstanding{"outstanding", money, "期末余额", "Outstanding", false},
    kTaxRate{"tax_permille", permille, "税率", "Tax rate"},
    kTaxCountry{"tax_country", text, "国家或地区", "Country"},
    kNet{"net", money, "不含税金额", "Net of tax"},
    kTax{"tax", money, "税额", "Tax"},

    kUnmet{"unmet", count, "未兑现人数", "Not served"},
    kRequested{"requested", count, "候补人数", "Requested"},
    kServed{"served", count, "已兑现", "Served"},
    kWaiting{"waiting", count, "仍在候补", "Still waiting"},
    kExpired{"expired", count, "已过期", "Expired"},
    kWithdrawn{"withdrawn", count, "已撤销", "Withdrawn"},

    kDepartures{"departures", count, "班次数", "Departures"},
    kSoldOut{"sold_out", count, "满员班次", "Full departures"},
    kTicketsOnBoard{"tickets", count, "已售票数", "Tickets"},
    kPassengers{"passengers", count, "乘客数", "Passengers", false},
    kSeats{"seats", count, "定员", "Seats", false},
    kPeak{"peak_permille", permille, "最高客座率", "Peak load"},
    kLoad{"load_permille", permille, "客座率", "Load"};
// clang-format on

}  // namespace chepiao::reports::fields
