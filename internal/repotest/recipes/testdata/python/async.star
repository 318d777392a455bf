import asyncio

async def acquire(my):
    my.node = await create("n", EPHEMERAL_SEQUENTIAL)
    while sorted(await get_children())[0] != my.node:
        await asyncio.sleep(1)

async def release(my):
    await delete(my.node)
