#include "notify/outbox/letter_templates.h"

#include <utility>

namespace chepiao::outbound {
namespace {

// Emails to staff, and those about bookings that an earlier release has queued.
letter_template in_chinese(letter_kind kind) {
  switch (kind) {
    case letter_kind::order_ticketed:
      return {"出票成功：{journey}", R"(您好！

感谢您使用{sender}，订单 {#order} 已出票：

*{journey}*

实付票款：{total}

?列车目前晚点约 {delay} 分钟，预计 {departs} 发车，{arrives} 到达。

?车票见附件 {attachment_name}。

车票和检票码可在订单详情中查看。购票时填写了身份证件的，请携带该证件原件乘车。

祝您旅途愉快！)"};
    case letter_kind::order_refunded:
      return {"退票成功：退款 {amount}", R"(您好！

订单 {#order} 的退票已办理。退款 {amount} 将原路退回，手续费 {fee}。)"};
    case letter_kind::order_moved:
      return {"您的车次有变动：{journey}", R"(您好！

很抱歉，您预订的车次不能按原计划开行。我们已为您改签到：

*{journey}*

您无需补付票款。新的席位可在订单 {#order} 的详情中查看。)"};
    case letter_kind::seats_found:
      return {"候补成功：{journey}", R"(您好！

您的候补订单 {#order} 已兑现成功：

*{journey}*

车票和检票码可在订单详情中查看。预付款高于实际票款的，差额将原路退回。)"};
    case letter_kind::train_cancelled:
      return {"车次停运：{journey}", R"(您好！

很抱歉，您预订的车次已停运：

*{journey}*

票款 {amount} 将全额原路退回，不收手续费，您无需办理任何手续。)"};
    case letter_kind::money_returned:
      return {"款项已退回：{amount}", R"(您好！

我们收到了您支付的 {amount}，但订单当时已关闭，未能出票。这笔款项将全额原路退回，您无需办理任何手续。

如果仍需乘车，请重新购票。)"};
    case letter_kind::refund_failed:
      return {"退款 {amount} 未能到账", R"(您好！

订单 {#order} 的退款 {amount} 被银行退回，未能到账。请联系我们，以便改用其他方式退还。)"};
    case letter_kind::waitlist_ended:
      return {"候补未能兑现：退款 {amount}", R"(您好！

很抱歉，订单 {#order} 候补的车票未能兑现。预付款 {amount} 将全额原路退回，您无需办理任何手续。)"};
    case letter_kind::seats_held:
      return {"已为您抢到座位，请尽快支付：{journey}", R"(您好！

您的抢票任务已下单成功：

*{journey}*

座位为您保留到 {until}。请在此之前支付订单 {#order}，否则座位将自动释放。)"};
    case letter_kind::waitlist_joined:
      return {"请支付候补预付款：{journey}", R"(您好！

您关注的行程暂无余票，抢票任务已为您提交候补，首选：

*{journey}*

请在 {until} 之前支付订单 {#order} 的预付款，支付后才开始排队。候补期间任务不再另行下单；如未兑现，预付款将全额退回。)"};
    case letter_kind::schedule_changed:
      return {"车次信息有调整：{journey}", R"(您好！

订单 {#order} 的车次时刻或座位有调整，车票仍然有效。调整后为：

*{journey}*

?到达时间：{arrives}

?购票时为：{was}，{was_arriving} 到达。

?座位：{seats}

?如果新的时刻不合适，可在线为订单 {#free_order} 免费办理退票或改签。)"};
    case letter_kind::train_delayed:
      return {"列车正晚点提醒：{journey}", R"(您好！

订单 {#order} 的列车预计时刻有更新：

*{journey}*

?列车晚点约 {delay} 分钟。晚点时间可能缩短，请提前到站。

?预计 {departs} 发车，{arrives} 到达。

?站台：{platform}

?您可在线为订单 {#free_order} 免费办理退票或改签。)"};
    case letter_kind::platform_changed:
      return {"站台变更：{journey}", R"(您好！

订单 {#order} 的列车站台有变更：

*{journey}*

?上车站台：{platform}

?到达站台：{arrival_platform}

请以车站显示屏为准。)"};
    case letter_kind::not_running:
      return {"车次停运或不停靠：{journey}", R"(您好！

很抱歉，订单 {#order} 中的这趟车已停运，或不再停靠您的上车站或下车站：

*{journey}*

?车票尚未退票。您可在线为订单 {#free_order} 免费改签到其他车次，或全额退票。

如果恢复运行，订单仍然有效，我们会再通知您。)"};
    case letter_kind::running_again:
      return {"车次恢复运行：{journey}", R"(您好！

订单 {#order} 中的这趟车已恢复运行，并停靠您的车站，车票仍然有效：

*{journey}*

?预计 {departs} 发车，{arrives} 到达。

?站台：{platform}

?如果您已另作安排，发车前仍可在线为订单 {#free_order} 免费办理退票或改签。)"};
    case letter_kind::connection_missed:
      return {"您可能赶不上换乘：{journey}", R"(您好！

很抱歉，按目前的时刻，您将赶不上订单 {#order} 中的这趟列车：

*{journey}*

?{late_train} 晚点约 {delay} 分钟，预计 {departs} 发车，{arrives} 到达。

?建议改乘：{offer}。我们尚未为您保留座位，请尽快改签。

?您可在线为订单 {#free_order} 免费办理退票或改签。)"};
    case letter_kind::report:
      return {"{report}：{period}", R"(您好！

附件是 {period} 的{report}。

本邮件由定时发送任务“{schedule}”发出。如需退订，请联系设置该任务的同事。)"};
    case letter_kind::staff_invitation:
      return {"邀请您加入{operator}", R"(您好！

{inviter} 邀请您加入{operator}，担任“{role}”。请打开链接设置密码；如果此邮箱已有账号，登录即可。

[接受邀请]({link})

链接 {days} 天内有效，只能使用一次，请勿转发。如果您不认识邀请人，请忽略此邮件。)"};
    case letter_kind::agency_notice:
      return {"{title}", R"(您好！

{details}

?自上一封邮件以来，另有 {more} 条同类通知。

[在代理控制台中查看]({link})

如需退订，请在代理控制台的“通知”页面修改接收设置。)"};
    case letter_kind::departure_message:   // always has its own content
    case letter_kind::compensation_due:    // likewise
    case letter_kind::monthly_invoice:     // likewise
    case letter_kind::departure_reminder:  // likewise
    case letter_kind::order_link:
      return {"您的订单链接：{journey}", R"(您好！

您申请重新发送以下订单的链接：

*{journey}*

如果不是您本人操作，请忽略此邮件。)"};
    case letter_kind::confirm_email:
    case letter_kind::recover_password:
    case letter_kind::password_changed:
    case letter_kind::new_sign_in:
    case letter_kind::seats_seen:
    case letter_kind::watch_stopped:
    case letter_kind::watch_disrupted:
    case letter_kind::sms_code:
    case letter_kind::email_changed:
    case letter_kind::booking_email_changed:
      break;  // template_of has these
  }
  std::unreachable();
}

letter_template in_english(letter_kind kind) {
  switch (kind) {
    case letter_kind::order_ticketed:
      return {"Your tickets: {journey}", R"(Hello,

Thank you for booking with {sender}. Booking {#order} is confirmed.

*{journey}*

Total paid: {total}

?The service is running about {delay} minutes late. Expected departure: {departs}. Expected arrival: {arrives}.

?Your tickets are attached as {attachment_name}.

You can view your tickets and their barcodes online. If you entered an ID document when you booked, please bring it with you.

Have a good journey!)"};
    case letter_kind::order_refunded:
      return {"Your refund of {amount}", R"(Hello,

We have processed your refund for booking {#order}.

*{amount}*

The money will be returned to your original payment method. Refund fee: {fee}.)"};
    case letter_kind::order_moved:
      return {"Your train has changed: {journey}", R"(Hello,

We are sorry, but the train in booking {#order} cannot run as planned. We have rebooked you on:

*{journey}*

There is nothing more to pay. View your booking online to see your new seats.)"};
    case letter_kind::seats_found:
      return {"Your waitlist booking is confirmed: {journey}", R"(Hello,

Good news: seats have become available, and booking {#order} is confirmed.

*{journey}*

You can view your tickets and their barcodes online. If your deposit was more than the fare, we will refund the difference to your original payment method.)"};
    case letter_kind::train_cancelled:
      return {"Your train has been cancelled: {journey}", R"(Hello,

We are sorry, but your train has been cancelled:

*{journey}*

We will refund {amount} in full to your original payment method. You do not need to do anything.)"};
    case letter_kind::money_returned:
      return {"We are refunding your payment of {amount}", R"(Hello,

We received your payment of {amount} after the booking had closed, so we could not issue your tickets. We will refund it in full to your original payment method. You do not need to do anything.

If you still want to travel, please book again.)"};
    case letter_kind::refund_failed:
      return {"Your refund of {amount} did not arrive", R"(Hello,

Your bank has sent back our refund of {amount} for booking {#order}. We still owe it to you. Please contact us, so that we can pay it another way.)"};
    case letter_kind::waitlist_ended:
      return {"Your waitlist request has ended: {amount} refunded", R"(Hello,

We are sorry, but no seats became available for booking {#order}. We will refund your deposit of {amount} to your original payment method. You do not need to do anything.)"};
    case letter_kind::seats_held:
      return {"Pay now to keep your seats: {journey}", R"(Hello,

Your watch job has found seats and reserved them for you:

*{journey}*

Please pay for booking {#order} online by {until}, or the seats will be released.)"};
    case letter_kind::waitlist_joined:
      return {"Pay your deposit to join the waitlist: {journey}", R"(Hello,

The trains you are watching are sold out, so your watch job has made a waitlist request. Your first choice is:

*{journey}*

To join the waitlist, pay the deposit for booking {#order} online by {until}. The job will not book anything else while you wait. If no seats become available, we will refund the deposit in full.)"};
    case letter_kind::schedule_changed:
      return {"Schedule change: {journey}", R"(Hello,

The times, train number or seats in booking {#order} have changed. Your tickets are still valid. Your journey is now:

*{journey}*

?Arrival: {arrives}

?You booked: {was}, arriving {was_arriving}.

?Seats: {seats}

?If this no longer suits you, you can change or refund booking {#free_order} online without a fee.)"};
    case letter_kind::train_delayed:
      return {"Delay update: {journey}", R"(Hello,

The expected times for a train in booking {#order} have changed:

*{journey}*

?It is running about {delay} minutes late. It may make up time, so please get to the station early.

?Expected departure: {departs}. Expected arrival: {arrives}.

?Platform: {platform}

?You can change or refund booking {#free_order} online without a fee.)"};
    case letter_kind::platform_changed:
      return {"Platform change: {journey}", R"(Hello,

The platform has changed for a train in booking {#order}:

*{journey}*

?Departure platform: {platform}

?Arrival platform: {arrival_platform}

Please check the departure boards at the station.)"};
    case letter_kind::not_running:
      return {"Cancelled or not stopping: {journey}", R"(Hello,

We are sorry, but this service in booking {#order} is cancelled, or no longer stops where you get on or off:

*{journey}*

?Your tickets have not been refunded. You can change booking {#free_order} to another departure, or refund it in full, online and without a fee.

If the service runs after all, your booking stays valid and we will let you know.)"};
    case letter_kind::running_again:
      return {"Running again: {journey}", R"(Hello,

This service in booking {#order} is running after all, and stops at your stations. Your tickets are valid:

*{journey}*

?Expected departure: {departs}. Expected arrival: {arrives}.

?Platform: {platform}

?If you have made other plans, you can still change or refund booking {#free_order} online without a fee until it leaves.)"};
    case letter_kind::connection_missed:
      return {"You are likely to miss your connection: {journey}", R"(Hello,

We are sorry, but based on current times you will miss this train in booking {#order}:

*{journey}*

?{late_train} is about {delay} minutes late. Expected departure: {departs}. Expected arrival: {arrives}.

?You could take this train instead: {offer}. We have not reserved seats on it, so please change your tickets soon.

?You can change or refund booking {#free_order} online without a fee.)"};
    case letter_kind::report:
      return {"{report}: {period}", R"(Hello,

The report "{report}" for {period} is attached.

It was sent by the report schedule "{schedule}". To stop these emails, ask the colleague who set it up.)"};
    case letter_kind::staff_invitation:
      return {"You are invited to join {operator}", R"(Hello,

{inviter} has invited you to join {operator} in the role "{role}". Open the link to choose a password, or to sign in if you already have an account.

[Accept invitation]({link})

The link works once, for {days} days. Do not forward it. If you did not expect this invitation, you can ignore it.)"};
    case letter_kind::agency_notice:
      return {"{title}", R"(Hello,

{details}

?Other notifications of this kind since the last email: {more}.

[Open the agency console]({link})

To stop these emails, change your preferences on the console's Notifications page.)"};
    case letter_kind::departure_message:   // always has its own content
    case letter_kind::compensation_due:    // likewise
    case letter_kind::monthly_invoice:     // likewise
    case letter_kind::departure_reminder:  // likewise
    case letter_kind::order_link:
      return {"Your booking link: {journey}", R"(Hello,

You asked us to resend the link to this booking:

*{journey}*

If you did not request it, you can safely ignore this email.)"};
    case letter_kind::confirm_email:
    case letter_kind::recover_password:
    case letter_kind::password_changed:
    case letter_kind::new_sign_in:
    case letter_kind::seats_seen:
    case letter_kind::watch_stopped:
    case letter_kind::watch_disrupted:
    case letter_kind::sms_code:
    case letter_kind::email_changed:
    case letter_kind::booking_email_changed:
      break;  // template_of has these
  }
  std::unreachable();
}

}  // namespace

letter_template template_of(letter_kind kind, language in) {
  switch (kind) {
    case letter_kind::confirm_email:
      return {"@email.verify.subject", R"(@email.greeting

@email.verify.intro

[@email.verify.button]({link})

@email.enter_code

*{code}*

@email.verify.note)"};
    case letter_kind::recover_password:
      return {"@email.reset.subject", R"(@email.greeting

@email.reset.intro

?@email.username

[@email.reset.button]({link})

@email.enter_code

*{code}*

@email.reset.note)"};
    case letter_kind::password_changed:
      return {"@email.password_changed.subject", R"(@email.greeting

@email.password_changed.intro

?@email.username

?@email.password_changed.phone

@email.password_changed.note)"};
    case letter_kind::new_sign_in:
      return {"@email.sign_in.subject", R"(@email.greeting

@email.sign_in.intro

@email.sign_in.note)"};
    case letter_kind::email_changed:
      return {"@email.address.account_subject", R"(@email.greeting

@email.address.account_intro

?@email.address.new

?{by_staff}

@email.address.note)"};
    case letter_kind::booking_email_changed:
      return {"@email.address.booking_subject", R"(@email.greeting

@email.address.booking_intro

*{bookings}*

?@email.address.new

?{by_staff}

@email.address.note)"};
    case letter_kind::seats_seen:
      return {"@email.seats_seen.subject", R"(@email.greeting

@email.seats_seen.intro

*{journey}*

@email.seats_seen.note

?[@email.seats_seen.button]({link}))"};
    case letter_kind::watch_stopped:
      return {"@email.watch_stopped.subject", R"(@email.greeting

@email.watch_stopped.intro

*{journey}*

@email.watch_stopped.reason

@email.watch_stopped.note

?[@email.watch_stopped.button]({link}))"};
    case letter_kind::watch_disrupted:
      return {"@email.watch_disrupted.subject", R"(@email.greeting

@email.watch_disrupted.intro

*{journey}*

@email.watch_stopped.reason

@email.watch_disrupted.note

?[@email.watch_stopped.button]({link}))"};
    case letter_kind::sms_code:
      return {"@sms.code", "@sms.code"};
    default:
      return in == language::zh ? in_chinese(kind) : in_english(kind);
  }
}

}  // namespace chepiao::outbound
