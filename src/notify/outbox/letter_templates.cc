#include "notify/outbox/letter_templates.h"

#include <utility>

namespace chepiao::outbound {
namespace {

letter_template in_chinese(letter_kind kind) {
  switch (kind) {
    case letter_kind::confirm_email:
      return {"请确认您的邮箱", R"(您好！

有人（希望就是您）在{sender}填写了这个邮箱。请点击下面的链接，确认邮箱属于您：

[确认邮箱]({link})

也可以在页面上输入验证码：

*{code}*

链接和验证码 {minutes} 分钟内有效，只能使用一次。如果不是您本人操作，请忽略此邮件，不会有任何改变。)"};
    case letter_kind::recover_password:
      return {"重设密码", R"(您好！

我们收到了重设您{sender}账号密码的请求。请点击下面的链接设置新密码：

[设置新密码]({link})

也可以在页面上输入验证码：

*{code}*

链接和验证码 {minutes} 分钟内有效，只能使用一次。请勿转告他人，工作人员也不会向您索要。如果不是您本人操作，请忽略此邮件，您的密码不会改变。)"};
    case letter_kind::password_changed:
      return {"您的密码已更改", R"(您好！

您{sender}账号的密码已于 {time} 更改，操作来自 {peer}。

如果是您本人操作，无需理会。如果不是，请立即在登录页面选择“忘记密码”，重新设置密码。)"};
    case letter_kind::new_sign_in:
      return {"您的账号有新的登录", R"(您好！

您的{sender}账号于 {time} 在一台新设备上登录：{device}，来自 {peer}。

如果是您本人，无需理会。如果不是，请立即更改密码，并在账号页面退出该设备。)"};
    case letter_kind::order_ticketed:
      return {"出票成功：{journey}", R"(您好！

您的车票已出票：

*{journey}*

订单号 {order}，实付 {total}。车票和检票码可在“我的订单”中查看。乘车时请携带购票时使用的证件。

?车票见附件 {attachment_name}。

祝您旅途愉快！)"};
    case letter_kind::order_refunded:
      return {"退票成功：退款 {amount}", R"(您好！

订单 {order} 的退票已办理。退款 {amount} 将原路退回，手续费 {fee}。)"};
    case letter_kind::order_moved:
      return {"您的车次有变动：{journey}", R"(您好！

很抱歉，您预订的车次不能按原计划开行。我们已为您改签到：

*{journey}*

您无需补付票款。新的座位可在“我的订单”中查看，订单号 {order}。)"};
    case letter_kind::seats_found:
      return {"候补成功：{journey}", R"(您好！

您候补的车票已经兑现：

*{journey}*

订单号 {order}。车票和检票码可在“我的订单”中查看。多付的款项将原路退回。)"};
    case letter_kind::train_cancelled:
      return {"车次停运：{journey}", R"(您好！

很抱歉，您预订的车次不能开行：

*{journey}*

票款 {amount} 将全额原路退回，不收手续费，您无需办理任何手续。)"};
    case letter_kind::money_returned:
      return {"款项已退回：{amount}", R"(您好！

我们收到了您支付的 {amount}，但当时订单已经结束，未能出票。这笔款项将全额原路退回，您无需办理任何手续。

如果仍需乘车，请重新购票。)"};
    case letter_kind::waitlist_ended:
      return {"候补未能兑现：退款 {amount}", R"(您好！

很抱歉，订单 {order} 候补的车票未能兑现。预付款 {amount} 将全额原路退回，您无需办理任何手续。)"};
    case letter_kind::seats_held:
      return {"已为您抢到座位，请尽快支付：{journey}", R"(您好！

您的抢票任务已经下单：

*{journey}*

座位为您保留到 {until}。请在此之前到“我的订单”支付订单 {order}，否则座位将自动释放。)"};
    case letter_kind::seats_seen:
      return {"有票了：{journey}", R"(您好！

您关注的行程现在有余票：

*{journey}*

我们没有为您下单，余票可能很快售完，请尽快购买。)"};
    case letter_kind::waitlist_joined:
      return {"请支付候补预付款：{journey}", R"(您好！

您关注的行程暂无余票，抢票任务已为您提交候补，首选：

*{journey}*

请在 {until} 之前到“我的订单”支付订单 {order} 的预付款，支付后才开始排队。候补期间任务不再另行下单；如未兑现，预付款将全额退回。)"};
    case letter_kind::watch_stopped:
      return {"抢票任务已停止：{journey}", R"(您好！

您的抢票任务无法完成，已经停止：

*{journey}*

原因：{why}

任务没有下单。如仍需购票，请修改条件后新建任务。)"};
    case letter_kind::schedule_changed:
      return {"车次信息有调整：{journey}", R"(您好！

订单 {order} 的车次时刻或座位有调整，车票仍然有效。调整后为：

*{journey}*

?到达时间：{arrives}

?购票时为：{was}，{was_arriving} 到达。

?座位：{seats}

?如果新的时刻不合适，可在“我的订单”中免费退票或改签订单 {free_order}。)"};
    case letter_kind::train_delayed:
      return {"列车正晚点提醒：{journey}", R"(您好！

订单 {order} 的列车预计时刻有更新：

*{journey}*

?列车晚点约 {delay} 分钟。晚点时间可能缩短，请提前到站。

?预计 {departs} 发车，{arrives} 到达。

?站台：{platform}

?您可在“我的订单”中免费退票或改签订单 {free_order}。)"};
    case letter_kind::platform_changed:
      return {"站台变更：{journey}", R"(您好！

订单 {order} 的列车站台有变更：

*{journey}*

?上车站台：{platform}

?到达站台：{arrival_platform}

请以车站显示屏为准。)"};
    case letter_kind::connection_missed:
      return {"您可能赶不上换乘：{journey}", R"(您好！

很抱歉，按目前的时刻，您将赶不上订单 {order} 中的这趟列车：

*{journey}*

?{late_train} 晚点约 {delay} 分钟，预计 {departs} 发车，{arrives} 到达。

?建议改乘：{offer}。我们尚未为您保留座位，请尽快改签。

?您可在“我的订单”中免费退票或改签订单 {free_order}。)"};
    case letter_kind::report:
      return {"{report}：{period}", R"(您好！

附件是 {period} 的{report}。

本邮件由定时发送任务“{schedule}”发出。如需退订，请联系设置该任务的同事。)"};
    case letter_kind::agency_notice:
      return {"{title}", R"(您好！

{details}

?自上一封邮件以来，另有 {more} 条同类通知。

[在代理控制台中查看]({link})

如需退订，请在代理控制台的“通知”页面修改接收设置。)"};
  }
  std::unreachable();
}

letter_template in_english(letter_kind kind) {
  switch (kind) {
    case letter_kind::confirm_email:
      return {"Please confirm your e-mail address", R"(Hello,

somebody, we hope it was you, gave this address to {sender}. Please confirm that it is yours:

[Confirm this address]({link})

Or enter this code on the page:

*{code}*

Both work once, for {minutes} minutes. If it was not you, ignore this letter: nothing will change.)"};
    case letter_kind::recover_password:
      return {"Set a new password", R"(Hello,

somebody asked for a new password for your account at {sender}. Choose one here:

[Set a new password]({link})

Or enter this code on the page:

*{code}*

Both work once, for {minutes} minutes. Tell them to nobody; our staff will never ask for them. If it was not you, ignore this letter: your password stays as it is.)"};
    case letter_kind::password_changed:
      return {"Your password was changed", R"(Hello,

the password of your account at {sender} was changed on {time}, from {peer}.

If that was you, there is nothing to do. If not, choose "Forgot your password?" where you sign in, and set a new one at once.)"};
    case letter_kind::new_sign_in:
      return {"A new sign-in to your account", R"(Hello,

somebody signed in to your account at {sender} on a new device on {time}: {device}, from {peer}.

If that was you, there is nothing to do. If not, change your password at once and sign that device out on your account's page.)"};
    case letter_kind::order_ticketed:
      return {"Your tickets: {journey}", R"(Hello,

your tickets are issued:

*{journey}*

Order {order}, paid {total}. The tickets with their codes for the gate are under "My orders". Please bring the identity document that you booked with.

?Your tickets are attached as {attachment_name}.

Have a good journey!)"};
    case letter_kind::order_refunded:
      return {"Your refund: {amount}", R"(Hello,

tickets of order {order} were returned. {amount} goes back to where it was paid from; the fee was {fee}.)"};
    case letter_kind::order_moved:
      return {"Your train has changed: {journey}", R"(Hello,

we are sorry: the train that you booked cannot run as planned. You have seats on another one:

*{journey}*

There is nothing to pay. The new seats are under "My orders", order {order}.)"};
    case letter_kind::seats_found:
      return {"We found seats for you: {journey}", R"(Hello,

you were on the waitlist, and there are seats for you now:

*{journey}*

Order {order}. The tickets with their codes for the gate are under "My orders". What you paid too much goes back to where it was paid from.)"};
    case letter_kind::train_cancelled:
      return {"Your train does not run: {journey}", R"(Hello,

we are sorry: the train that you booked does not run.

*{journey}*

The full price, {amount}, goes back to where it was paid from. There is nothing that you have to do.)"};
    case letter_kind::money_returned:
      return {"Your payment goes back: {amount}", R"(Hello,

your payment of {amount} reached us when its order had ended already, so there are no tickets for it. All of it goes back to where it was paid from. There is nothing that you have to do.

If you still want to travel, please book again.)"};
    case letter_kind::waitlist_ended:
      return {"No seats were found: {amount} goes back", R"(Hello,

we are sorry: order {order} was on the waitlist, and no seats came free for it. Your deposit of {amount} goes back to where it was paid from. There is nothing that you have to do.)"};
    case letter_kind::seats_held:
      return {"Seats are held for you, please pay: {journey}", R"(Hello,

your watch job has ordered:

*{journey}*

The seats are yours until {until}. Please pay order {order} before then, under "My orders"; else they go to somebody else.)"};
    case letter_kind::seats_seen:
      return {"There are seats: {journey}", R"(Hello,

there are seats for the journey that you watch for:

*{journey}*

Nothing was ordered, and they may be gone soon.)"};
    case letter_kind::waitlist_joined:
      return {"Pay the deposit to be on the waitlist: {journey}", R"(Hello,

all that you watch for is sold out. Your watch job has asked for a place on the waitlist, best of all for:

*{journey}*

Please pay the deposit of order {order} until {until}, under "My orders": only then does the place count. The job orders nothing else meanwhile. If no seats come free, all of the deposit goes back.)"};
    case letter_kind::watch_stopped:
      return {"Your watch job has stopped: {journey}", R"(Hello,

Your watch job cannot succeed and has stopped:

*{journey}*

Reason: {why}

Nothing was ordered. If you still want tickets, create a new job with other details.)"};
    case letter_kind::schedule_changed:
      return {"Schedule change: {journey}", R"(Hello,

The times, train number or seats of order {order} have changed. Your tickets are still valid. You now travel on:

*{journey}*

?Arrival: {arrives}

?You booked: {was}, arriving {was_arriving}.

?Seats: {seats}

?If this does not suit you, you can refund or change order {free_order} without a fee, under "My orders".)"};
    case letter_kind::train_delayed:
      return {"Delay update: {journey}", R"(Hello,

The expected times of a train in order {order} have changed:

*{journey}*

?It is about {delay} minutes late. It may make up time, so please come to the station early.

?Expected departure: {departs}. Expected arrival: {arrives}.

?Platform: {platform}

?You can refund or change order {free_order} without a fee, under "My orders".)"};
    case letter_kind::platform_changed:
      return {"Platform change: {journey}", R"(Hello,

A train in order {order} has a new platform:

*{journey}*

?Departure platform: {platform}

?Arrival platform: {arrival_platform}

Please check the displays at the station.)"};
    case letter_kind::connection_missed:
      return {"You will miss a connection: {journey}", R"(Hello,

We are sorry: at the times now expected, you will miss this train of order {order}:

*{journey}*

?{late_train} is about {delay} minutes late. Expected departure: {departs}. Expected arrival: {arrives}.

?You could take this one instead: {offer}. No seats are held, so please change your tickets soon.

?You can refund or change order {free_order} without a fee, under "My orders".)"};
    case letter_kind::report:
      return {"{report}: {period}", R"(Hello,

The attached file is the report "{report}" for {period}.

It was sent by the schedule "{schedule}". To stop these emails, ask the colleague who set it up.)"};
    case letter_kind::agency_notice:
      return {"{title}", R"(Hello,

{details}

?Other notifications of this kind since the last email: {more}.

[Open the agency console]({link})

To stop these emails, change your preferences on the console's Notifications page.)"};
  }
  std::unreachable();
}

}  // namespace

letter_template template_of(letter_kind kind, language in) {
  return in == language::zh ? in_chinese(kind) : in_english(kind);
}

std::string_view letter_end(language in) {
  return in == language::zh ? "此邮件由系统自动发送，请勿回复。"
                            : "This letter was sent by a program; answers are not read.";
}

}  // namespace chepiao::outbound
